/** The same operations through the screen's command, HTTP, the library and an assistant's suggestions. */
import { isDeepStrictEqual } from 'node:util'
import * as Y from 'yjs'
import { expect, test } from 'vitest'
import { z } from 'zod'
import type { TypedPlanState } from '../../../../client/editor/readings/typedPlan.ts'
import { suggest } from '../../../../server/features/operations/operationJobs.ts'
import { applyOperations, type PlanDocument, readDocument } from '../../../../server/library/index.ts'
import { documentStateOf } from '../../../../server/library/state.ts'
import { planScope } from '../../../../server/store/record/journal.ts'
import { docOfLog } from '../../../../server/store/text/apply.ts'
import { PlanId } from '#shared/plan/ids.ts'
import { balanceLabelOf } from '#shared/reading/reader/sums/balanceLabels.ts'
import { CommentFields } from '#shared/record/threads.ts'
import { blocksOfDoc, frontOf } from '#shared/text/fromDoc.ts'
import { writeBlocks } from '#shared/text/toDoc.ts'
import { PlanCreated } from '#shared/wire/api.ts'
import { OperationsResult } from '#shared/wire/routes/operations.ts'
import type { ReadText } from '#shared/writing/change/workingCopy.ts'
import { sumsOfBlock } from '#shared/writing/costs/sums.ts'
import { applySuggestion } from '#shared/writing/merge/accept.ts'
import type { Operation } from '#shared/writing/operations.ts'
import { OperationRequest } from '#shared/writing/requests/operationSchema.ts'
import { writeRequests } from '#shared/writing/requests/request.ts'
import { readText, write } from '#shared/writing/write.ts'
import { scenario } from '../../../harness/cases.ts'
import { testId } from '../../../harness/ids.ts'
import { runOperations, typedPlanOf } from '../../../harness/merge/clientModules.ts'
import { HeadlessEditor } from '../../../harness/merge/headlessEditor.ts'
import { Writer as Random } from '../../../harness/merge/words.ts'
import { entryWith, linesIn, planOf, tableOf, written } from '../../../harness/operations.ts'
import { programOf } from '../../../harness/program.ts'
import { Draws, type Pair, randomPlan } from '../../../harness/randomOperations.ts'
import { newId, TestApp, type Visitor } from '../../../harness/testApp.ts'
import { connect } from '../client.ts'

/** The sizes of the lists of edits that one plan gets, one after the other. Answers come after the first. */
const EDITS = [16, 1, 16, 17]
const ANSWERS = 4
const EDITS_PER_PLAN = EDITS.reduce((sum, size) => sum + size)

const idsOf = (doc: Y.Doc): string[] => blocksOfDoc(doc).blocks.map(({ id }) => id)

/** Each way makes its own ids for new blocks. */
function withIds<T>(value: T, from: readonly string[], to: readonly string[]): T {
  const ids = new Map(from.map((id, index) => [id, to[index]]))
  return JSON.parse(JSON.stringify(value), (_, one: string) => ids.get(one) ?? one) as T
}

/** The blocks with their marks, and the typed plan, which shows the answers. */
function contentOf(doc: Y.Doc): object {
  const { blocks, plan } = readText(blocksOfDoc(doc))
  const ids = blocks.map(({ id }) => id)
  // A mark's key is a hash of its block's id.
  const unkeyed = blocks.map((block) => ({
    ...block,
    marks: block.marks?.map((mark) => ({ ...mark, key: 0 })),
  }))
  return withIds({ blocks: unkeyed, plan }, ids, Object.keys(ids))
}

const linesOf = (doc: Y.Doc): string[] => linesIn(readText(blocksOfDoc(doc)))

/** An answer follows its sum through two accepted suggestions, but is asked for again if both edits come at once (R19). */
const asksAgain = ({ plan }: ReadText): boolean =>
  plan.budget?.leftOut.some(({ reason, isDecided }) => reason === 'reworded' && !isDecided) ?? false

const withoutBalance = (lines: readonly string[]): string[] =>
  lines.filter((line) => !balanceLabelOf(line.replace(/[：:].*/u, '')))

function docOfDocument(document: PlanDocument): Y.Doc {
  const { id, updates } = documentStateOf(document).stored
  return docOfLog(id, updates)
}

const requestsOf = (list: readonly Pair[]): OperationRequest[] => list.map(({ request }) => request)
const operationsOf = (list: readonly Pair[]): Operation[] => list.map(({ onScreen }) => onScreen)

const isRename = (one?: Pair): boolean => one?.request.type === 'set' && 'what' in one.request.changes

const Faults = z.object({ faults: z.array(z.object({ index: z.number(), reason: z.string() })) })

/** One plan in all four ways. */
async function open(chair: Visitor, source: string) {
  const { app } = chair
  let document = await readDocument(source)
  const doc = docOfDocument(document)
  const first = Buffer.from(Y.encodeStateAsUpdate(doc)).toString('base64')
  const { plan } = (await chair.send('POST', '/plans', { id: newId(), first })).as(PlanCreated)
  const program = await programOf(chair, plan.id, 'member')
  const fetch = async (url: string | URL, init?: RequestInit) => app.hono.request(url, init, {})
  const assistant = await connect(app.url, program.token, { fetch })
  let screen = new HeadlessEditor(doc)
  let stored = await app.store.texts.load(plan.id)
  const sentTo = (target: Y.Doc, list: readonly Pair[]): OperationRequest[] =>
    withIds(requestsOf(list), idsOf(screen.doc), idsOf(target))

  function text(): TypedPlanState {
    const typed = typedPlanOf(screen.editor.state)
    if (typed === undefined) throw new Error('The reader has not loaded')
    return typed
  }

  /** A program is refused only what the screen refuses too, or previews as the loss or change of a row. */
  function refusedOf(list: readonly Pair[], refusal: unknown, isWordsOnly: boolean): number[] {
    const { faults } = Faults.parse(refusal)
    const { refused } = write({ ...text(), isWordsOnly }, operationsOf(list), testId)
    for (const { index, reason } of faults)
      expect(
        refused.has(index) || reason.includes('shares its words') || (isWordsOnly && isRename(list[index])),
        reason,
      ).toBe(true)
    return faults.map(({ index }) => index)
  }

  /** The lines once a member has accepted each of the assistant's suggestions. */
  async function accepted(answer: unknown): Promise<string[]> {
    const copy = copyOf(stored.doc)
    for (const { id } of OperationsResult.parse(answer).suggestions ?? []) {
      const event = await app.store.journal.find(planScope(plan.id), id)
      expect(applySuggestion(copy, CommentFields.parse(event?.body)).outcome).toMatch(/applied|unchanged/u)
      // The server does not repeat a suggestion that is still open.
      expect((await chair.event(plan.id, { kind: 'resolve', thread: id })).status).toBe(201)
    }
    return linesOf(copy)
  }

  /** Sends the list in every way, unless one refuses some of it. Returns the indexes of those. */
  async function send(list: readonly Pair[], isSuggested: boolean): Promise<number[]> {
    const sent = sentTo(stored.doc, list)
    const story = [...linesIn(text()), ...sent.map((one) => JSON.stringify(one))].join('\n')
    let next: PlanDocument
    try {
      next = applyOperations(document, sentTo(docOfDocument(document), list))
    } catch (cause) {
      return refusedOf(list, cause, false)
    }
    let suggested: string[] | undefined
    if (isSuggested) {
      const input = { seq: stored.seq, operations: sent }
      const answer = await assistant.call('suggest_fields', input).catch((cause: unknown) => cause)
      if (answer instanceof Error) return refusedOf(list, JSON.parse(answer.message), true)
      suggested = await accepted(answer)
    }
    const before = copyOf(screen.doc)
    expect(runOperations(screen.editor, operationsOf(list)).size, story).toBe(0)
    expect((await program.operate(stored.seq, sent)).said, story).toBe('200')
    stored = await app.store.texts.load(plan.id)
    document = next
    const wanted = contentOf(screen.doc)
    expect(contentOf(stored.doc), `HTTP\n${story}`).toEqual(wanted)
    expect(contentOf(docOfDocument(document)), `library\n${story}`).toEqual(wanted)
    // Without a view, the editor does not notice an answer that changes no words.
    if (suggested === undefined) screen = screen.reopened()
    else if (!isDeepStrictEqual(suggested, linesIn(text()))) {
      // The edit changed an answer too. A suggestion carries only words, as one from the screen does.
      expect(frontOf(screen.doc), story).not.toEqual(frontOf(before))
      const suggesting = new HeadlessEditor(before, { isWordsOnly: true })
      runOperations(suggesting.editor, operationsOf(list))
      const preview = readText(blocksOfDoc(suggesting.doc))
      const settled = (lines: string[]): string[] => (asksAgain(preview) ? withoutBalance(lines) : lines)
      expect(settled(suggested), `MCP\n${story}`).toEqual(settled(linesIn(preview)))
    }
    return []
  }

  return { text, send }
}

function copyOf(source: Y.Doc): Y.Doc {
  const doc = new Y.Doc()
  Y.applyUpdate(doc, Y.encodeStateAsUpdate(source))
  return doc
}

let chair: Promise<Visitor> | undefined
const types = new Set<string>()

scenario({
  title:
    '[W19] operations give the same text on the screen, over HTTP, in the library and suggested over MCP',
  test: 300,
  soak: 40_000,
  batch: EDITS_PER_PLAN,
  // One plan takes up to 11 s of CPU, and shares the cores with other test files.
  limit: 180_000,
  checkTotals: () => expect(types.size).toBe(OperationRequest.out.options.length),
  run: async (seed) => {
    const random = new Random(seed)
    const plan = await open(await (chair ??= new TestApp().chair()), randomPlan(random))

    /** Others take the place of refused operations, so that exactly `size` are applied. */
    async function sendList(kind: 'edit' | 'answer', size: number): Promise<void> {
      const draws = new Draws(plan.text(), random)
      let list: Pair[] = []
      for (;;) {
        while (list.length < size) list.push(draws[kind]())
        const refused = await plan.send(list, kind === 'edit')
        if (refused.length === 0) break
        list = list.filter((_, index) => !refused.includes(index))
      }
      for (const { type } of requestsOf(list)) types.add(type)
    }

    for (const [index, size] of EDITS.entries()) {
      await sendList('edit', size)
      if (index === 0) await sendList('answer', ANSWERS)
    }
  },
})

test('a rename that would lose its row and its budget is not suggested', () => {
  const text = planOf('## 一、主要措施\n10月举办球赛（经费：700元），11月组织长跑（经费：200元）。')
  const rename = { type: 'set', entry: entryWith(text, '长跑'), changes: { what: '检查食堂' } } as const
  expect(written(text, rename).plan.monthly.map(({ amount }) => amount?.value)).toEqual([700, 200])
  expect(writeRequests(text, [rename], testId, { isWordsOnly: true })).toHaveProperty('faults')
})

/** The text once each of the operations' suggestions has been accepted. */
function suggestedAndAccepted(text: ReadText, operations: OperationRequest[]): ReadText {
  const doc = new Y.Doc()
  writeBlocks(doc, text.front, text.blocks)
  const base = { plan: PlanId.parse(newId()), updates: [Y.encodeStateAsUpdate(doc)] }
  const request = { key: '', operations, base, current: null, seesHistory: true, fields: { text: '' } }
  const result = suggest(request)
  expect(result.kind).toBe('comments')
  for (const body of result.kind === 'comments' ? result.bodies : []) applySuggestion(doc, body)
  return readText(blocksOfDoc(doc))
}

test('the second of two suggestions in a line with a mark gives its budget to its own row', () => {
  const plan = planOf('## Goals\n1. Train 4 stewards (Owner: Tom). Open 8 branches.')
  const text = written(plan, { type: 'kind', of: entryWith(plan, 'stewards'), kind: 'monthlyItem' })
  const accepted = suggestedAndAccepted(text, [
    { type: 'set', entry: entryWith(text, 'stewards'), changes: { owners: 'Raj and Jo' } },
    { type: 'set', entry: entryWith(text, 'branches'), changes: { budget: '£8000' } },
  ])
  expect(accepted.plan.goals[0]?.amount?.value).toBe(8000)
})

test('a goal that a member made of some words stays one under its suggested name', () => {
  const plan = planOf(
    '## Actions\nWe will hold a disco in May and run a raffle in June with a budget of £200.',
  )
  const marked = written(plan, { type: 'kind', of: entryWith(plan, 'disco'), kind: 'goal' })
  const text = written(marked, { type: 'drop', entry: entryWith(marked, 'raffle') })
  const accepted = suggestedAndAccepted(text, [
    { type: 'set', entry: entryWith(text, 'disco', 'goal'), changes: { what: 'Open 8 branches' } },
  ])
  expect(accepted.plan.goals.map(({ quote }) => quote)).toEqual(['Open 8 branches'])
  expect(accepted.plan.monthly).toEqual([])
})

test.for([
  { place: 'a table', other: tableOf('月份|工作内容', '5月|检查食堂', '6月|读书活动'), what: '检查食堂' },
  { place: 'its paragraph', other: '12月检查食堂（经费：50元）。', what: '12月检查食堂' },
])('a sum stays left out when its task takes the name of a deleted one in $place', ({ other, what }) => {
  const plan = planOf(`## 一、主要措施\n10月举办球赛（经费：700元），11月组织长跑（经费：200元）。${other}`)
  const [ball, canteen] = [entryWith(plan, '球赛'), entryWith(plan, '食堂')]
  const [own] = sumsOfBlock(plan, ball.block)
  if (own === undefined) throw new Error('no sum')
  const text = written(plan, { type: 'sum', sum: own.sum, as: 'leftOut' })
  const accepted = suggestedAndAccepted(text, [
    { type: 'delete', entry: canteen },
    { type: 'set', entry: ball, changes: { what } },
  ])
  expect(sumsOfBlock(accepted, ball.block).map(({ role, sum }) => [sum.amount.value, role])).toEqual([
    [700, 'leftOut'],
    [200, 'entry'],
  ])
})

test('a new task keeps its month beside a deleted one with the same words, when the task above leaves that month', () => {
  const text = planOf(
    '## 一、主要措施\n三月份：\n检查食堂\n六月份：\n举办歌会（负责人：王芳）\n十月份：\n清点器材',
  )
  const accepted = suggestedAndAccepted(text, [
    { type: 'add', kind: 'monthlyItem', months: [3], changes: { what: '举办歌会' } },
    { type: 'delete', entry: entryWith(text, '举办歌会') },
    { type: 'set', entry: entryWith(text, '检查食堂'), changes: { due: '2月' } },
  ])
  expect(accepted.plan.monthly.map(({ title, months }) => `${months.join()} ${title}`)).toEqual([
    '2 检查食堂',
    '3 举办歌会',
    '10 清点器材',
  ])
})
