import { existsSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { z } from 'zod'
import { importCommand } from '../../../server/cli/import.ts'
import { exportPlan, readDocument } from '../../../server/library/index.ts'
import { PlanId } from '#shared/plan/ids.ts'
import { PlanRow } from '#shared/wire/api.ts'
import { TypedPlan } from '#shared/wire/routes/typedPlan.ts'
import { COLLECTION, illustratedFile, MARKDOWN, PICTURE } from '../../fixtures/importFiles.ts'
import { type CommandResult, gongni } from '../../harness/command.ts'
import { runCommand } from '../../harness/runCommand.ts'
import { tempFolder } from '../../harness/tempFolder.ts'
import { TestApp, type Visitor } from '../../harness/testApp.ts'
import { addCommittee } from '../committees/tenant.ts'

const Output = z.object({
  plan: PlanId,
  plans: z.array(z.object({ id: PlanId, title: z.string().nullable() })),
  omitted: z.array(z.object({ kind: z.string(), text: z.string() })),
})
const outputOf = ({ out }: CommandResult): z.infer<typeof Output> => Output.parse(JSON.parse(out))

function fileOf(name: string, content: string | Uint8Array): string {
  const file = join(tempFolder(), name)
  writeFileSync(file, content)
  return file
}

const run = ({ folder }: TestApp, ...args: string[]): Promise<CommandResult> =>
  runCommand(importCommand, ...args, '--data', folder)

const listed = async (visitor: Visitor): Promise<PlanId[]> =>
  (await visitor.send('GET', '/plans')).as(PlanRow.array()).map(({ id }) => id)

test('makes a sound plan with its images beside a running server', async () => {
  const app = new TestApp()
  const chair = await app.chair()
  const file = fileOf('plan.docx', await illustratedFile('docx'))
  const result = await gongni('import', file, '--data', app.folder)
  expect([result.code, result.err]).toEqual([0, ''])
  const { plan, plans } = outputOf(result)
  expect(plans).toEqual([{ id: plan, title: expect.stringContaining('2026年工会工作计划') }])
  expect(await listed(chair)).toEqual([plan])
  expect((await app.store.files.find(plan, PICTURE.hash))?.bytes).toEqual(PICTURE.bytes)
  expect((await chair.send('GET', `/plans/${plan}/versions`)).said).toBe('200')
  expect(await app.store.versions.list(plan)).toMatchObject([{ name: '导入的原文' }])
  expect((await gongni('verify-log', '--data', app.folder)).code).toBe(0)
})

test('reads an annex back into its entries’ fields', async () => {
  const app = new TestApp()
  const chair = await app.chair()
  const document = await readDocument(MARKDOWN.replace('visitors.', 'visitors (Owner: Tom).'))
  const { bytes } = await exportPlan(document, 'md', { fields: 'annex' })
  expect(Buffer.from(bytes).toString()).toMatch(/\| Tom +\|/u)
  const { plan } = outputOf(await run(app, fileOf('plan.md', bytes)))
  const typed = (await chair.send('GET', `/plans/${plan}/plan`)).as(TypedPlan).plan
  expect(typed.monthly.map(({ owner }) => owner)).toEqual([null, 'Tom'])
})

test('makes each plan of a collection, in the file’s order, and says what it leaves out', async () => {
  const app = new TestApp()
  const chair = await app.chair()
  const file = fileOf('plans.txt', COLLECTION)
  const result = await run(app, file)
  const { plan, plans, omitted } = outputOf(result)
  expect(await listed(chair)).toEqual([plan, plans[1]?.id])
  expect(omitted).toEqual([
    { kind: 'clutter', text: '责任编辑：小王' },
    { kind: 'preface', text: '工会工作计划两篇' },
  ])
  expect(result.err).toMatch(/未导入.*责任编辑[^]*未导入.*两篇[^]*有 2 份/u)
  expect(outputOf(await run(app, file, '--keep-all'))).toMatchObject({ plans: { length: 3 }, omitted: [] })
})

test('with several committees, imports into the one that is named', async () => {
  const app = new TestApp()
  const [first, second] = [await app.chair(), await addCommittee(app, '邻校工会')]
  const file = fileOf('plan.md', MARKDOWN)
  expect(await run(app, file)).toMatchObject({ code: 2, err: expect.stringContaining('--committee') })
  const { plan } = outputOf(await run(app, file, '--committee', '邻校工会'))
  expect([await listed(first), await listed(second)]).toEqual([[], [plan]])
})

test('wrong words, an unreadable file and a wrong folder store nothing', async () => {
  const app = new TestApp()
  const chair = await app.chair()
  expect((await run(app)).code).toBe(2)
  expect(await run(app, fileOf('plan.pdf', '%PDF-1.4'))).toMatchObject({
    code: 1,
    out: '',
    err: expect.stringContaining('是 PDF'),
  })
  expect(await listed(chair)).toEqual([])
  const data = join(tempFolder(), 'data')
  expect((await runCommand(importCommand, fileOf('plan.md', MARKDOWN), '--data', data)).code).toBe(1)
  expect(existsSync(data)).toBe(false)
})
