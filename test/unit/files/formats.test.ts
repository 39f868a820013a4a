import { strToU8, unzipSync, zipSync } from 'fflate'
import mammoth from 'mammoth'
import MarkdownIt from 'markdown-it'
import { expect, test } from 'vitest'
import * as Y from 'yjs'
import { exportPlan } from '#shared/documents/export/exportPlan.ts'
import type { ExportFormat } from '#shared/documents/export/formats.ts'
import { difference } from '#shared/plan/compare/difference.ts'
import { dataUrl } from '#shared/plan/files/dataUrl.ts'
import { prepareFile } from '#shared/plan/files/prepareFile.ts'
import { importLimit } from '#shared/reading/inputs/importLimit.ts'
import type { PlanContent } from '#shared/reading/inputs/planJson.ts'
import { renderDocument, renderPlan } from '#shared/reading/paper/render.ts'
import { walk } from '#shared/reading/render/walk.ts'
import { freeze } from '#shared/record/adoption/freeze.ts'
import { redline } from '#shared/record/adoption/redline.ts'
import { blocksWithImages } from '#shared/text/blocksWithImages.ts'
import { writeBlocks } from '#shared/text/toDoc.ts'
import { exportDoc, zipEntry } from '../../harness/exporting.ts'
import { geotagged, illustratedDoc, imageFile } from '../../harness/images.ts'
import { importOf } from '../../harness/importing.ts'

const photo = prepareFile(geotagged('jpg', 6))
const drawing = prepareFile(imageFile('png'))
const doc = illustratedDoc(photo, drawing)

async function write(format: ExportFormat, from = doc, files = [photo, drawing]): Promise<Buffer> {
  const loadFile = async (hash: string) => files.find((file) => file.hash === hash) ?? null
  const { bytes, losses } = await exportPlan({ id: 'plan', doc: from, now: new Date(0), loadFile }, format)
  expect(losses).not.toContain('missing-images')
  return Buffer.from(bytes)
}

function docOf({ front, blocks, nodes }: PlanContent): Y.Doc {
  const imported = new Y.Doc()
  writeBlocks(imported, front, blocks, nodes)
  return imported
}

/** The Word export as if from another program, with its relationships optionally changed. */
async function foreignDocx(change = (xml: string) => xml): Promise<Uint8Array> {
  const docx = await write('docx')
  const parts = Object.entries(unzipSync(docx))
    .filter(([name]) => !name.startsWith('customXml'))
    .map(([name, bytes]) => [name, name.endsWith('.png') ? geotagged('png') : bytes] as const)
  const path = 'word/_rels/document.xml.rels'
  return zipSync({ ...Object.fromEntries(parts), [path]: strToU8(change(zipEntry(docx, path))) })
}

const layout = (source: Y.Doc) =>
  [...walk(renderDocument(source).blocks)].map((block) =>
    block.type === 'image' ? { ...block, id: null } : block.type,
  )

test.each(['json', 'docx'] as const)('%s re-imports with the same fingerprint and images', async (format) => {
  const imported = await importOf(await write(format))
  expect(freeze(docOf(imported))).toEqual(freeze(doc))
  expect([...(imported.files?.values() ?? [])].map(({ bytes }) => bytes)).toEqual([
    photo.bytes,
    drawing.bytes,
  ])
})

const padded = (size: number) =>
  prepareFile(Buffer.concat([photo.bytes.subarray(0, -2), Buffer.alloc(size), photo.bytes.subarray(-2)]))

test('JSON may exceed the import limit by its images, and is refused if one was altered', async () => {
  const large = padded(8e6)
  const imported = await importOf(await write('json', illustratedDoc(large), [large]))
  expect(imported.files?.get(large.hash)?.bytes.length).toBe(large.size)
  await expect(importOf(String(await write('json')).replace('AAAA', 'AAAB'))).rejects.toThrow('invalid-json')
})

test('Word may exceed the import limit by its images, but not by other parts', async () => {
  const photos = [padded(5e6), padded(6e6)] as const
  const parts = unzipSync(await write('docx', illustratedDoc(...photos), [...photos]))
  // Uncompressed, because real photos do not shrink.
  const docx = zipSync(parts, { level: 0 })
  expect(docx.length).toBeGreaterThan(importLimit('计划.txt'))
  expect(docx.length).toBeLessThan(importLimit('计划.docx'))
  expect([...((await importOf(docx)).files?.keys() ?? [])]).toEqual(photos.map(({ hash }) => hash))
  const oversized = zipSync({ ...parts, 'word/media/text.xml': new Uint8Array(11e6) }, { level: 0 })
  await expect(importOf(oversized)).rejects.toThrow('too-large')
})

test("a Word file's pictures keep their place, size and rotation, and lose their location", async () => {
  const imported = await importOf(await foreignDocx())
  expect(layout(docOf(imported))).toEqual(layout(doc))
  expect([imported.items, imported.omitted]).toEqual([['3 举办讲座', '3 走访职工'], []])
})

test('a linked picture is reported as not imported', async () => {
  const imported = await importOf(
    await foreignDocx((xml) => xml.replace('.png"', '.png" TargetMode="External"')),
  )
  expect([...(imported.files?.keys() ?? [])]).toEqual([photo.hash])
  expect(imported.omitted).toEqual([{ kind: 'image', text: '' }])
})

test('independent parsers find the images in Word and Markdown, and HTML embeds them', async () => {
  const word = (await mammoth.convertToHtml({ buffer: await write('docx') })).value
  for (const html of [
    word,
    new MarkdownIt().render(String(await write('md'))),
    String(await write('html')),
  ]) {
    expect(html.match(/<img /gu)).toHaveLength(2)
    expect(html).toContain(`src="${dataUrl(drawing)}"`)
    expect(html).not.toContain('<图>')
  }
})

test.each(['md', 'html'] as const)(
  'importing %s reports its images and keeps their data out of the text',
  async (format) => {
    const { blocks, omitted } = await importOf(await write(format))
    expect(JSON.stringify(blocks)).not.toMatch(/base64|image-/u)
    expect(omitted).toMatchObject([{ kind: 'image' }])
  },
)

test.each(['docx', 'html', 'md', 'json'] as const)('%s reports unavailable images', async (format) => {
  expect((await exportDoc(doc, format)).losses).toContain('missing-images')
})

test('replacing an image changes the fingerprint, and shows in the history and the redline', () => {
  for (const index of [0, 1]) {
    const other = new Y.Doc()
    Y.applyUpdate(other, Y.encodeStateAsUpdate(doc))
    const image = other.getXmlFragment('body').querySelectorAll('image')[index] as Y.XmlElement
    image.setAttribute('file', prepareFile(imageFile('gif')).hash)
    expect(freeze(other).fingerprint).not.toBe(freeze(doc).fingerprint)
    const history = difference(blocksWithImages(doc), blocksWithImages(other))
    for (const changes of [history, redline(renderPlan(doc), renderPlan(other))])
      expect(changes.filter(({ kind }) => kind !== 'same')).toHaveLength(1)
  }
})
