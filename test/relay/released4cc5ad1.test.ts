import { readFileSync } from 'node:fs'
import { expect, onTestFinished, test } from 'vitest'
import type { PlanId } from '#shared/plan/ids.ts'
import { loadProgress } from '../../server/plugins/year/progress/loadProgress.ts'
import { verifyBundle } from '#shared/documents/bundle/verify.ts'
import type { Plan } from '#shared/plan/plan.ts'
import { freeze } from '#shared/record/adoption/freeze.ts'
import { READING } from '#shared/record/progress/baseline.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { SCHEMA_VERSION } from '#shared/text/schema.ts'
import { TypedPlan } from '#shared/wire/routes/typedPlan.ts'
import { readTree } from '#shared/text/merge/tree.ts'
import { applyChoice } from '#shared/writing/merge/resolve.ts'
import { sumChoiceOf } from '#shared/writing/merge/sumChoice.ts'
import { readText } from '#shared/writing/write.ts'
import { readReviewedFile } from '#shared/documents/review/reviewedFile.ts'
import { reviewItems } from '#shared/documents/review/review.ts'
import { readRecordState } from '../../server/store/record/recordState.ts'
import { closeBallot, vote } from '../harness/adoption.ts'
import { gongni } from '../harness/command.ts'
import { RawExchange } from '../harness/rawExchange.ts'
import { enter, Person, Server } from '../harness/relayProcess.ts'
import {
  getBytes,
  getJson,
  releasedFile,
  releasedJson,
  releasedPath,
  startOnReleased,
} from '../harness/released.ts'
import { TestApp, Visitor } from '../harness/testApp.ts'
import { storedDoc, textFor, withStore } from '../harness/testServer.ts'
import { editPart } from '../harness/wordReview.ts'

const expected = releasedJson('4cc5ad1', 'expected.json')
const { plans, codes } = expected
// A draft is read anew by each version.
const rereadPaths = new Set(
  ['decided', 'conflicts', 'draft', 'drafted'].map((name) => `/plans/${plans[name]}/plan`),
)

const releasedChair = async (file?: string): Promise<Person> =>
  new Person(await startOnReleased('4cc5ad1', file), expected.chair.cookie, expected.chair.me)

const rowsOf = (items: Plan['monthly']) =>
  items.map(({ task, owners, amount }) => [task, owners, amount?.value])

const sumsOf = ({ costs = [], budget }: Plan) =>
  [costs, budget?.leftOut ?? []].map((sums) => sums.map(({ title }) => title))

async function expectSameContent(chair: Person): Promise<void> {
  for (const [path, response] of Object.entries<object>(expected.responses)) {
    const wanted = path.endsWith('/baseline') ? { ...response, reading: READING } : response
    if (!rereadPaths.has(path)) expect(await getJson(chair, path), path).toMatchObject(wanted)
  }
  for (const [name, id] of Object.entries<PlanId>(plans))
    expect(await textFor(chair, id), name).toBe(expected.texts[id])
  for (const [plan, csv] of Object.entries(expected.csv))
    expect((await getBytes(chair, `/plans/${plan}/export/csv?total=true`)).toString()).toBe(csv)
  for (const plan of [plans.added, plans.included, plans.english]) {
    const bundle = await getBytes(chair, `/plans/${plan}/bundle`)
    expect(await verifyBundle(bundle, { code: codes[plan] })).toMatchObject({ ok: true })
    const progress = expected.progress[plan]
    expect(await withStore(chair.server, (store) => loadProgress(store, plan))).toMatchObject({
      ...progress,
      baseline: { ...progress.baseline, reading: READING },
    })
  }
  expect(await withStore(chair.server, (store) => store.verify())).toMatchObject({ plans: 8 })
}

test.each(['gongni.sqlite', 'backup.sqlite'])(
  '[O5] %s of 4cc5ad1 keeps its texts, and its years’ codes, rows and budgets',
  async (file) => expectSameContent(await releasedChair(file)),
)

test('[O5] the archive of 4cc5ad1 imports with the same content, and its bundle verifies', async () => {
  const server = await new Server().start()
  onTestFinished(() => server.remove())
  const archive = releasedPath('4cc5ad1', 'committee.gongni')
  const { out } = await gongni('committee', 'import', archive, '--data', server.data)
  await expectSameContent(await enter(server, '/login', { token: out.trim().split('#')[1] }))
  const bundle = releasedFile('4cc5ad1', 'bundle.jsonl')
  expect(await verifyBundle(bundle, { code: codes[plans.english] })).toMatchObject({ ok: true })
})

test('[O5] the drafts of 4cc5ad1 keep their decisions, scoped labels and open conflicts', async () => {
  const chair = await releasedChair()
  const typed = async (plan: string) => TypedPlan.parse(await getJson(chair, `/plans/${plan}/plan`)).plan
  const { goals, monthly, budget } = await typed(plans.decided)
  expect(goals.map(({ metric, owners }) => [metric, owners])).toEqual([
    ['发展新会员', ['周主席']],
    ['召开教职工大会', []],
  ])
  const released: Plan = expected.responses[`/plans/${plans.decided}/plan`].plan
  expect(rowsOf(monthly)).toEqual(rowsOf(released.monthly))
  expect(rowsOf(monthly)).toContainEqual(['举办培训4期', ['王芳'], 600])
  expect(budget).toMatchObject({
    costsIncludeEntries: false,
    leftOut: [
      { quote: '1200元', isDecided: true },
      { quote: '5000元', isDecided: true },
    ],
  })
  const { conflicts } = expected.responses[`/plans/${plans.conflicts}/plan`].plan
  // Those about a verdict are now about a typed decision.
  const kept = conflicts.map((one: { id: string; field: string | null }) =>
    one.field?.startsWith('verdict.') ? { id: one.id } : one,
  )
  expect((await typed(plans.conflicts)).conflicts).toMatchObject(kept)
})

test('[L7][O5] her dismissal of a sum that the chair counted in 4cc5ad1 can still be chosen', async () => {
  const { server } = await releasedChair()
  const doc = await storedDoc(server, plans.conflicts)
  const { conflicts } = await withStore(server, (store) => readRecordState(store, plans.conflicts))
  const choices = [...conflicts.values()].flatMap((conflict) => {
    const choice = sumChoiceOf(readTree(doc), conflict)
    return choice ? { conflict, ...choice } : []
  })
  expect(choices.map(({ sum, theirs, ours }) => [sum.title, theirs, ours])).toEqual([
    ['上级补助', 'counted', null],
    ['上级补助', 'counted', 'leftOut'],
  ])
  expect(choices.map(({ conflict }) => applyChoice(doc, conflict, 'ours'))).toEqual(['applied', 'applied'])
  expect(readText(blocksOfDoc(doc)).plan.budget?.leftOut).toContainEqual(
    expect.objectContaining({ title: '上级补助', isDecided: true }),
  )
})

test('[O5] a plan that 4cc5ad1 adopted keeps a cost’s title and a 小计 that a draft now reads differently', async () => {
  const { plan, chair: session, responses, csv, progress } = releasedJson('4cc5ad1', 'corrected.json')
  const chair = new Person(await startOnReleased('4cc5ad1', 'corrected.sqlite'), session.cookie, session.me)
  const asDraft = readText(blocksOfDoc(await storedDoc(chair.server, plan))).plan
  expect(sumsOf(asDraft)).toEqual([['看望退休教师，预算300元'], ['看望退休教师', '茶点', '奖杯']])

  const adopted = TypedPlan.parse(await getJson(chair, `/plans/${plan}/plan`)).plan
  expect(sumsOf(adopted)).toEqual([['经费'], ['看望退休教师', '茶点', '奖杯', '小计']])
  for (const [path, response] of Object.entries<object>(responses))
    expect(await getJson(chair, path), path).toMatchObject(
      path.endsWith('/baseline') ? { ...response, reading: READING } : response,
    )
  const exported = await chair.request('GET', `/plans/${plan}/export/csv?total=true`)
  expect(await exported.text()).toBe(csv)
  expect(await withStore(chair.server, (store) => loadProgress(store, plan))).toMatchObject({
    ...progress,
    baseline: { ...progress.baseline, reading: READING },
  })
})

test('[O5] a round that 4cc5ad1 opened adopts the text as that release read it', async () => {
  const app = new TestApp(undefined, releasedFile('4cc5ad1', 'gongni.sqlite'))
  app.clock = Date.UTC(2026, 11, 31)
  const as = (who: string): Visitor => Object.assign(new Visitor(app), { cookie: expected[who].cookie })
  const chair = as('chair')
  const path = `/plans/${plans.ballot}`
  const [{ id: round, body }] = expected.responses[`${path}/events`]
  const ballot = { plan: plans.ballot, round, fingerprint: body.fingerprint }
  for (const voter of [chair, as('member')]) await vote(voter, ballot, 'yes')
  await closeBallot(chair, ballot, { date: '2026-12-31' })
  expect((await chair.send('GET', `${path}/plan`)).body).toMatchObject(expected.responses[`${path}/plan`])
  const progress = await loadProgress(app.store, plans.ballot)
  const released = expected.progress[plans.added]
  expect(progress?.rows.map(({ budget }) => budget)).toEqual(
    released.rows.map(({ budget }: { budget: unknown }) => budget),
  )
})

test('[O5] a Word file of 4cc5ad1 comes back with only what its reviewer changed', async () => {
  const server = await startOnReleased('4cc5ad1')
  const doc = await storedDoc(server, plans.decided)
  const state = await withStore(server, (store) => readRecordState(store, plans.decided))
  const eventsOf = (bytes: Uint8Array) => {
    const file = readReviewedFile(bytes, plans.decided, TextDecoder) ?? expect.unreachable()
    return [...reviewItems(file, doc, state)].flatMap(({ events }) => events.map(({ body }) => body))
  }
  const file = readFileSync(releasedPath('4cc5ad1', 'decided.docx'))
  expect(eventsOf(file)).toEqual([])
  const edited = eventsOf(editPart(file, (xml) => xml.replace('整理档案', '整理会员档案')))
  expect(edited).toHaveLength(1)
  expect(JSON.stringify(edited)).toContain('会员')
})

test('[W13][V5] a page of 0.6 or 0.7 would give a draft another fingerprint, so it must reload', async () => {
  const chair = await releasedChair()
  const [{ body }] = expected.responses[`/plans/${plans.ballot}/events`]
  expect(freeze(await storedDoc(chair.server, plans.ballot), body.fingerprint).fingerprint).not.toBe(
    body.fingerprint,
  )

  const protocol = 'gongni.2.schema.9'
  const { access } = await new RawExchange(chair, plans.drafted).pull({ protocol })
  expect(access).toMatchObject({ schema: SCHEMA_VERSION, mayWrite: false })
  expect(access?.schema).toBeGreaterThan(9)
})
