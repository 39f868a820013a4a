import { execFile } from 'node:child_process'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { promisify } from 'node:util'
import mammoth from 'mammoth'
import { expect, expectTypeOf, test } from 'vitest'
import { read } from '../../../server/cli/read.ts'
import manifest from '../../../package.json' with { type: 'json' }
import * as library from '../../../server/library/index.ts'
import type { Operation, PlanDocument } from '../../../server/library/index.ts'
import { ExportFormat } from '#shared/documents/export/formats.ts'
import {
  COLLECTION,
  foreignWordFile,
  illustratedFile,
  MARKDOWN,
  PICTURE,
} from '../../fixtures/importFiles.ts'
import { SCHOOL_YEAR } from '../../fixtures/plans.ts'
import { source } from '../../harness/programs.ts'
import { runCommand } from '../../harness/runCommand.ts'
import { tempFolder } from '../../harness/tempFolder.ts'

const { applyOperations, exportPlan, GongniError, Plan, readDocument, readPlan } = library

const fixture = (name: string): Buffer => readFileSync(source(`test/fixtures/inputs/${name}`))

const setOwner = ({ plan }: PlanDocument, owners: string): Operation => ({
  type: 'set',
  entry: { block: plan.monthly[0]?.block ?? '', kind: 'monthlyItem', index: 0 },
  changes: { owners },
})

const htmlOf = async (bytes: Uint8Array): Promise<string> =>
  (await mammoth.convertToHtml({ buffer: Buffer.from(bytes) })).value

/** The images and the formatted words. */
const formats = (html: string): string[] =>
  html.match(/src="data:[^"]*"|<(strong|em|s|a(?= href))\b.*?<\/\1>/gu) ?? []

test('exports exactly the promised names', async () => {
  expect(Object.keys(library).sort()).toEqual([
    'GongniError',
    'Plan',
    'applyOperations',
    'checkPlan',
    'exportPlan',
    'readDocument',
    'readPlan',
  ])
  const document = await readDocument(MARKDOWN)
  expect(Object.keys(document)).toEqual(['plan', 'omitted', 'planCount'])
  expect(Object.keys(await exportPlan(document, 'md'))).toEqual(['name', 'mediaType', 'bytes', 'losses'])
  expectTypeOf<Parameters<typeof exportPlan>[1]>().toEqualTypeOf<ExportFormat>()
  expectTypeOf(readPlan).returns.resolves.toEqualTypeOf<library.Plan>()
})

test.each<readonly [string, string | Buffer]>([
  ['plan.txt', SCHOOL_YEAR],
  ['plan.md', MARKDOWN],
  ['plans.txt', COLLECTION],
  ['plan.csv', '月份,工作,负责人\n3月,举办讲座,王敏\n4月,走访职工,李文\n'],
  ...['libreoffice.docx', 'libreoffice.doc', 'schedule.xlsx'].map((name) => [name, fixture(name)] as const),
])('reads %s as `gongni read --json` does', async (name, content) => {
  const file = join(tempFolder(), name)
  writeFileSync(file, content)
  const printed: unknown = JSON.parse((await runCommand(read, file, '--json')).out)
  expect(await readPlan(content, { name })).toStrictEqual(Plan.parse(printed))
  const document = await readDocument(content, { name })
  expect(document.plan).toStrictEqual(printed)
  // Operations refer to the plan that the caller read, so the hidden text must give the same.
  expect(applyOperations(document, []).plan).toStrictEqual(printed)
})

test('a document says what was left out, and how many plans the file held', async () => {
  const { omitted } = await readDocument(new Uint8Array(fixture('libreoffice.doc')).buffer)
  expect(omitted.map(({ kind }) => kind)).toContain('legacy')
  expect((await readDocument(COLLECTION)).planCount).toBeGreaterThan(1)
})

test('operations give a new document, and leave the old one as it was', async () => {
  const before = await readDocument(MARKDOWN)
  const after = applyOperations(before, [setOwner(before, 'Tom'), { type: 'budget', words: '£2,400' }])
  expect(after.plan.monthly[0]?.owner).toBe('Tom')
  expect(after.plan.budget?.stated?.amount.value).toBe(2_400)
  expect(applyOperations(after, [setOwner(after, 'Priya')]).plan.monthly[0]?.owner).toBe('Priya')
  expect(Buffer.from((await exportPlan(before, 'md')).bytes).toString()).not.toContain('Tom')
})

test.each([
  ['another program', foreignWordFile],
  ['Gongni', () => illustratedFile('docx')],
  ['Gongni, with formats', async () => (await exportPlan(await readDocument(MARKDOWN), 'docx')).bytes],
])('a Word file by %s keeps its formats and images through a change', async (_name, load) => {
  const original = await load()
  const document = await readDocument(original)
  const changed = applyOperations(document, [setOwner(document, 'Tom')])
  const { bytes } = await exportPlan(changed, 'docx')
  const [before, after] = [await htmlOf(original), await htmlOf(bytes)]
  expect(formats(before)).not.toEqual([])
  expect(formats(after)).toEqual(formats(before))
  expect((await readPlan(bytes)).monthly[0]?.owners).toContain('Tom')
})

test('a JSON export keeps its images through a change', async () => {
  const document = await readDocument(await illustratedFile('json'))
  const { bytes } = await exportPlan(applyOperations(document, [setOwner(document, '王敏')]), 'json')
  expect(JSON.parse(Buffer.from(bytes).toString())).toMatchObject({ files: [{ hash: PICTURE.hash }] })
})

test('wrong operations are named with their reasons', async () => {
  const document = await readDocument(MARKDOWN)
  const gone: Operation = { type: 'delete', entry: { block: 'none', kind: 'goal' } }
  const misspelt = { ...setOwner(document, 'Tom'), changes: { owner: 'Tom' } } as unknown as Operation
  for (const [wrong, reason] of [
    [gone, 'The text has no block with this id'],
    [misspelt, '`changes.owner`: Unknown field'],
  ] as const)
    expect(() => applyOperations(document, [setOwner(document, 'Tom'), wrong])).toThrow(
      expect.objectContaining({ code: 'invalid-operations', faults: [{ index: 1, reason }] }),
    )
})

test.each<[string, (document: PlanDocument) => unknown, string, string]>([
  ['a path', () => readPlan('plans/2027.docx'), 'invalid-argument', 'readFile'],
  ['a promise', () => readPlan(Promise.resolve('') as never), 'invalid-argument', 'bytes'],
  ['an empty text', () => readPlan(' '), 'unreadable', 'contains no text'],
  ['a PDF', () => readPlan(Buffer.from('%PDF-1.4'), { name: 'a.pdf' }), 'unreadable', 'a.pdf is a PDF'],
  ['a copy of a document', (one) => exportPlan({ ...one }, 'md'), 'invalid-argument', 'readDocument'],
  ['a typed plan', ({ plan }) => applyOperations(plan as never, []), 'invalid-argument', 'readDocument'],
  ['a lone operation', (one) => applyOperations(one, {} as never), 'invalid-argument', 'list'],
  ['an unknown format', (one) => exportPlan(one, 'pdf' as never), 'invalid-argument', '`format`'],
  ['an unknown option', (one) => exportPlan(one, 'ics', { years: 1 } as never), 'invalid-argument', 'years'],
  ['a calendar without a year', (one) => exportPlan(one, 'ics'), 'year-required', '`year`'],
])('refuses %s', async (_name, call, code, words) => {
  const document = await readDocument(MARKDOWN.replace(' 2027', ''))
  const failure = (async () => call(document))()
  await expect(failure).rejects.toBeInstanceOf(GongniError)
  await expect(failure).rejects.toMatchObject({ code, message: expect.stringContaining(words) })
})

test('deleting a quote with spaces at its ends keeps its neighbours apart', async () => {
  const document = await readDocument(
    '# Plan 2027\n## Actions\nWe meet often. Paint the hall. Tidy the shed.',
  )
  const changed = applyOperations(document, [
    { type: 'delete', entry: { block: 'b3', quote: ' Paint the hall. ' } },
  ])
  expect(new TextDecoder().decode((await exportPlan(changed, 'md')).bytes)).toContain(
    'We meet often. Tidy the shed.',
  )
})

/** Imports the library in a new process, after running `before` there. */
const importAfter = (before: string) =>
  promisify(execFile)(process.execPath, [
    '--input-type=module',
    '--eval',
    `${before}; await import('${pathToFileURL(source('server/library/index.ts')).href}')`,
  ])

test('an import loads no reader or writer, and no package but zod', async () => {
  const { stdout } = await importAfter(`import { registerHooks } from 'node:module'
    registerHooks({ load: (url, context, next) => (console.log(url), next(url, context)) })`)
  expect(new Set(stdout.match(/(?<=node_modules\/)[^/]+/gu))).toEqual(new Set(['zod']))
  expect(stdout).not.toMatch(/shared\/(?:reading|writing)\//u)
})

const importOn = (version: string) =>
  importAfter(`Object.defineProperty(process.versions, 'node', { value: '${version}' })`)

test('an import on an older Node names the version that it needs', async () => {
  const needed = manifest.engines.node.replace('>=', '')
  await expect(importOn('24.24.0')).rejects.toThrow(`needs Node ${needed} or newer, and this is Node 24.24.0`)
  expect((await importOn(`${needed}.0.0`)).stderr).toBe('')
})

test('starts no server, worker or process, opens no database and writes no file', async () => {
  const script = `
    import { readFileSync } from 'node:fs'
    import { registerHooks } from 'node:module'
    const imported = new Set()
    registerHooks({ resolve: (name, context, next) => (imported.add(name), next(name, context)) })
    const gongni = await import('${pathToFileURL(source('server/library/index.ts')).href}')
    for (const name of ['libreoffice.doc', 'libreoffice.docx', 'schedule.xls', 'schedule.xlsx'])
      await gongni.readPlan(readFileSync(name))
    const read = await gongni.readDocument(${JSON.stringify(MARKDOWN)})
    const document = gongni.applyOperations(read, [{ type: 'budget', words: '£5' }])
    for (const format of ${JSON.stringify(ExportFormat.options)}) await gongni.exportPlan(document, format)
    console.log(JSON.stringify([...imported]))`
  // Node's permission model refuses workers, child processes and writes. A server would keep the process alive.
  const flags = ['--permission', '--allow-fs-read=*', '--input-type=module', '--eval', script]
  const { stdout } = await promisify(execFile)(process.execPath, flags, {
    cwd: source('test/fixtures/inputs'),
  })
  const imported = JSON.parse(stdout) as string[]
  expect(imported).toContain('docx')
  const forbidden = /^(?:node:)?(?:sqlite|https?|net|pg|kysely|ioredis|hono|ws|piscina|pino)(?:$|\/)/u
  expect(imported.filter((name) => forbidden.test(name))).toEqual([])
})
