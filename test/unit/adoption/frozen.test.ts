import { createHash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { unzipSync } from 'fflate'
import { expect, test } from 'vitest'
import * as Y from 'yjs'
import { digest as browserSha256 } from '../../../node_modules/lib0/hash/sha256.js'
import { BlockId } from '#shared/plan/ids.ts'
import { blocksOfText, documentOf } from '#shared/reading/inputs/textToBlocks.ts'
import { checkCodeOf, matchesCode } from '#shared/record/adoption/code.ts'
import { earlierSignature } from '#shared/upgrade/frozen/steps.ts'
import { freeze, frozenPlanOf } from '#shared/record/adoption/freeze.ts'
import { parseFrozen } from '#shared/record/adoption/frozen.ts'
import { canonical as canonicalOf } from '#shared/record/journal.ts'
import { readTree } from '#shared/text/merge/tree.ts'
import { writeTree } from '#shared/text/merge/write.ts'
import { BODY, FRONT } from '#shared/text/schema.ts'
import { writeBlocks } from '#shared/text/toDoc.ts'
import { adoptedDocx } from '../../harness/adoptedDocx.ts'
import { importDoc } from '../../harness/exporting.ts'

const fixture = (path: string): string =>
  readFileSync(new URL(`../../fixtures/${path}`, import.meta.url), 'utf8')
const sha256 = (text: string): string => createHash('sha256').update(text).digest('hex')
const firstText = (doc: Y.Doc) => (doc.getXmlFragment(BODY).get(1) as Y.XmlElement).get(0) as Y.XmlText

test.each(['teachers', 'table', 'taiwan', 'english'])(
  'the fingerprint of %s does not depend on its history',
  (name) => {
    const doc = importDoc(fixture(`readings/${name}.txt`))
    const rewritten = new Y.Doc()
    writeTree(rewritten, readTree(doc))
    const { canonical } = freeze(doc)
    expect(freeze(rewritten)).toEqual({ canonical, fingerprint: sha256(canonical) })
    expect(parseFrozen(canonical).plan.monthly).not.toEqual([])
  },
)

test.each<[string, (doc: Y.Doc) => unknown]>([
  ['one character', (doc) => firstText(doc).insert(0, '不')],
  ['a mark', (doc) => firstText(doc).format(0, 2, { strike: {} })],
  ['a correction that is not printed', (doc) => doc.getMap(FRONT).set('organisation', '另一个工会')],
])('%s changes the fingerprint', (_name, edit) => {
  const doc = importDoc(fixture('readings/teachers.txt'))
  const before = freeze(doc).fingerprint
  edit(doc)
  expect(freeze(doc).fingerprint).not.toBe(before)
})

test('a plan that was adopted with only its date as the signature keeps its code and its Word file', async () => {
  const doc = importDoc('Work plan 2027\nWe meet monthly.\nJo Whitaker, Secretary\n8 January 2027')
  const released = frozenPlanOf(doc, undefined, earlierSignature)
  const ends = [released, frozenPlanOf(doc)].map(({ document }) => document.blocks.slice(-2))
  expect(ends.map((lines) => lines.map(({ type }) => type))).toEqual([
    ['paragraph', 'signature'],
    ['signature', 'signature'],
  ])
  const fingerprint = sha256(canonicalOf(released))
  expect(freeze(doc, fingerprint).fingerprint).toBe(fingerprint)
  const { bytes } = await adoptedDocx(doc, {}, { frozen: released })
  // The part with which the file imports unchanged.
  expect(Object.keys(unzipSync(bytes))).toContain('customXml/item1.xml')
})

test("the browser's SHA-256 agrees with Node's at every padding length", () => {
  for (const length of [...Array(200).keys(), 400_000]) {
    const text = '拟'.repeat(length)
    expect(Buffer.from(browserSha256(Buffer.from(text))).toString('hex')).toBe(sha256(text))
  }
})

test('a plan frozen in version 1 stays readable and unchanged', () => {
  const stored = fixture('adoption/frozen-v1.txt')
  expect(JSON.stringify(parseFrozen(stored))).toBe(stored)
})

test('the code has 120 bits and is matched in full, however it is typed', () => {
  // The five-bit values 0 to 23.
  const fingerprint = '00443214c74254b635cf84653a56d7'.padEnd(64, 'f')
  expect(checkCodeOf(fingerprint)).toBe('0123-4567-89AB-CDEF-GHJK-MNPQ')
  expect(matchesCode(fingerprint, ' ol23 ４５６７－89ab—cdefghjkmnpq')).toBe(true)
  for (const wrong of ['', '0123-4567', '0123-4567-89AB-CDEF-GHJK-MNPR'])
    expect(matchesCode(fingerprint, wrong)).toBe(false)
})

test('[O5] a text still has the fingerprint that 0.5 gave it, until it is edited', () => {
  const released = 'b7cf8f074ea51e076646aa2fb50ba704a119db761f1d853f0cb2999c44f2d85b'
  const text =
    '2027年工作计划\n一、工作目标\n1、6月底前新建小组6个。\n二、月程安排\n三月份：\n春游（负责人：王芳；经费：3000元）'
  let count = 0
  const { front, blocks } = blocksOfText(documentOf(text), () => BlockId.parse(`b${count++}`))
  const doc = new Y.Doc()
  writeBlocks(doc, front, blocks)
  expect(sha256(freeze(doc, released).canonical)).toBe(released)
  firstText(doc).insert(0, '主要')
  expect(freeze(doc, released)).toEqual(freeze(doc))
})
