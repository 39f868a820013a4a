import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import * as Y from 'yjs'
import { loadProgress } from '../../server/plugins/year/progress/loadProgress.ts'
import { readRecordState } from '../../server/store/record/recordState.ts'
import { verifyBundle } from '#shared/documents/bundle/verify.ts'
import { reviewItems } from '#shared/documents/review/review.ts'
import { readReviewedFile } from '#shared/documents/review/reviewedFile.ts'
import type { PlanId } from '#shared/plan/ids.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { applyChoice } from '#shared/writing/merge/resolve.ts'
import { readText } from '#shared/writing/write.ts'
import { linesIn } from '../harness/operations.ts'
import { Person } from '../harness/relayProcess.ts'
import {
  getBytes,
  getJson,
  releasedFile,
  releasedJson,
  releasedPath,
  startOnReleased,
} from '../harness/released.ts'
import { TestApp } from '../harness/testApp.ts'
import { textFor, withStore } from '../harness/testServer.ts'
import { todaysCode } from '../harness/upgrade/code.ts'
import { factsOf } from '../harness/upgrade/facts.ts'
import { editPart } from '../harness/wordReview.ts'

const expected = releasedJson('c2f5698', 'expected.json')
const { plans } = expected
const today = await todaysCode()

const releasedApp = (): TestApp => new TestApp(undefined, releasedFile('c2f5698', 'gongni.sqlite'))
const factsIn = (doc: Y.Doc): string[] =>
  factsOf(today, Buffer.from(Y.encodeStateAsUpdate(doc)).toString('base64'))

test.each(['gongni.sqlite', 'backup.sqlite'])(
  '[O5] %s of c2f5698 keeps its texts and records, and its years’ seals, rows and totals',
  async (file) => {
    const server = await startOnReleased('c2f5698', file)
    const chair = new Person(server, expected.chair.cookie, expected.chair.me)
    for (const [path, response] of Object.entries<object>(expected.responses))
      expect(await getJson(chair, path), path).toMatchObject(response)
    for (const [name, id] of Object.entries<PlanId>(plans))
      expect(await textFor(chair, id), name).toBe(expected.texts[id])
    for (const year of [plans.adopted, plans.closed]) {
      expect(await getJson(chair, `/plans/${year}/adoption`)).toMatchObject(expected.codes[year])
      expect(await verifyBundle(await getBytes(chair, `/plans/${year}/bundle`), {})).toMatchObject({
        ok: true,
      })
      const { baseline, ...progress } = expected.progress[year]
      const { reading: _reading, ...rows } = baseline
      expect(await withStore(server, (store) => loadProgress(store, year))).toMatchObject({
        ...progress,
        baseline: rows,
      })
    }
  },
)

test('[O5] the bundle of c2f5698 verifies', async () => {
  expect(await verifyBundle(releasedFile('c2f5698', 'bundle.jsonl'), {})).toMatchObject({ ok: true })
})

test('[O5] the drafts of c2f5698 keep their answers, corrections, rows and totals', async () => {
  const { store } = releasedApp()
  for (const [name, plan] of Object.entries<PlanId>(plans))
    expect(factsIn((await store.texts.load(plan)).doc), name).toEqual(expected.facts[plan])
})

test('[L7][O5] the conflicts that c2f5698 left open are decided as they would have been there', async () => {
  const { store } = releasedApp()
  const { doc } = await store.texts.load(plans.conflicts)
  const { conflicts } = await readRecordState(store, plans.conflicts)
  const outcomes = Array.from(conflicts.values(), (conflict) => applyChoice(doc, conflict, 'ours'))
  expect({ outcomes, lines: linesIn(readText(blocksOfDoc(doc))), facts: factsIn(doc) }).toEqual(
    expected.chosen,
  )
})

test('[O5] a Word file that c2f5698 stamped comes back for review', async () => {
  const { store } = releasedApp()
  const { doc } = await store.texts.load(plans.stamped)
  const state = await readRecordState(store, plans.stamped)
  const eventsOf = (bytes: Uint8Array) => {
    const file = readReviewedFile(bytes, plans.stamped, TextDecoder) ?? expect.unreachable()
    return [...reviewItems(file, doc, state)].flatMap(({ events }) => events.map(({ body }) => body))
  }
  const file = readFileSync(releasedPath('c2f5698', 'stamped.docx'))
  expect(eventsOf(file)).toEqual([])
  const edited = eventsOf(editPart(file, (xml) => xml.replace('发展新会员', '发展青年会员')))
  expect(edited).toHaveLength(1)
  expect(JSON.stringify(edited)).toContain('青年')
})
