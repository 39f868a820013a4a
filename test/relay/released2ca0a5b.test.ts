import { expect, test } from 'vitest'
import * as Y from 'yjs'
import { loadProgress } from '../../server/plugins/year/progress/loadProgress.ts'
import { readRecordState } from '../../server/store/record/recordState.ts'
import { verifyBundle } from '#shared/documents/bundle/verify.ts'
import type { PlanId } from '#shared/plan/ids.ts'
import { checkText } from '#shared/questions/checkText.ts'
import { openQuestions } from '#shared/questions/questions.ts'
import { READING } from '#shared/record/progress/baseline.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { applyChoice } from '#shared/writing/merge/resolve.ts'
import { readText } from '#shared/writing/write.ts'
import { linesIn } from '../harness/operations.ts'
import { Person } from '../harness/relayProcess.ts'
import { getBytes, getJson, releasedFile, releasedJson, startOnReleased } from '../harness/released.ts'
import { TestApp } from '../harness/testApp.ts'
import { textFor, withStore } from '../harness/testServer.ts'
import { todaysCode } from '../harness/upgrade/code.ts'
import { differences, factsOf } from '../harness/upgrade/facts.ts'

/** What the release made of choosing our version in each of a plan's conflicts. */
type Chosen = { plan: PlanId; outcomes: string[]; lines: string[]; facts: string[] }

const expected = releasedJson('2ca0a5b', 'expected.json')
const { plans, code, progress } = expected
const today = await todaysCode()

const releasedApp = (): TestApp => new TestApp(undefined, releasedFile('2ca0a5b', 'gongni.sqlite'))
const factsIn = (doc: Y.Doc): string[] =>
  factsOf(today, Buffer.from(Y.encodeStateAsUpdate(doc)).toString('base64'))

test.each(['gongni.sqlite', 'backup.sqlite'])(
  '[O5] %s of 2ca0a5b keeps its texts and records, and its year’s code, rows and budget',
  async (file) => {
    const server = await startOnReleased('2ca0a5b', file)
    const chair = new Person(server, expected.chair.cookie, expected.chair.me)
    for (const [path, response] of Object.entries<object>(expected.responses))
      expect(await getJson(chair, path), path).toMatchObject(response)
    for (const [name, id] of Object.entries<PlanId>(plans))
      expect(await textFor(chair, id), name).toBe(expected.texts[id])
    const adopted = `/plans/${plans.adopted}`
    expect(await (await chair.request('GET', `${adopted}/export/csv?total=true`)).text()).toBe(expected.csv)
    expect(await verifyBundle(await getBytes(chair, `${adopted}/bundle`), { code })).toMatchObject({
      ok: true,
    })
    expect(await withStore(server, (store) => loadProgress(store, plans.adopted))).toMatchObject({
      ...progress,
      baseline: { ...progress.baseline, reading: READING, tracksTable: true },
    })
  },
)

test.each([
  ['decided', []],
  // A task's figure without a currency is newly found. It is dashed, and changes no total.
  ['english', ['+ tu undecided Seed swap | 300£']],
])('[O5] the draft %s of 2ca0a5b keeps its decisions and answers', async (name, found) => {
  const plan = plans[name]
  const { doc } = await releasedApp().store.texts.load(plan)
  expect(differences(expected.facts[plan], factsIn(doc))).toEqual(found)
  const text = readText(blocksOfDoc(doc))
  expect(
    [...openQuestions(text), ...checkText(blocksOfDoc(doc)).contradictions].map(({ kind }) => kind),
  ).toEqual(
    // The table no longer offers lines.
    [...found.map(() => 'sum'), ...expected.questions[plan].filter((kind: string) => kind !== 'lines')],
  )
})

test('[L7][O5] each conflict that 2ca0a5b left open is decided as it would have been there', async () => {
  const { store } = releasedApp()
  for (const [name, { plan, ...chosen }] of Object.entries<Chosen>(expected.conflicts)) {
    const { doc } = await store.texts.load(plan)
    expect(factsIn(doc), name).toEqual(expected.facts[plan])
    const { conflicts } = await readRecordState(store, plan)
    const outcomes = Array.from(conflicts.values(), (conflict) => applyChoice(doc, conflict, 'ours'))
    expect({ outcomes, lines: linesIn(readText(blocksOfDoc(doc))), facts: factsIn(doc) }, name).toEqual(
      chosen,
    )
  }
})
