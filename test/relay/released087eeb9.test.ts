import { expect, test } from 'vitest'
import type { PlanId } from '#shared/plan/ids.ts'
import { loadProgress } from '../../server/plugins/year/progress/loadProgress.ts'
import { verifyBundle } from '#shared/documents/bundle/verify.ts'
import { READING } from '#shared/record/progress/baseline.ts'
import { Person } from '../harness/relayProcess.ts'
import { getBytes, getJson, releasedJson, startOnReleased } from '../harness/released.ts'
import { textFor, withStore } from '../harness/testServer.ts'

const expected = releasedJson('087eeb9', 'expected.json')
const { plans, codes } = expected
// A draft is read anew by each version.
const rereadPaths = new Set(['fields', 'suggested', 'draft'].map((name) => `/plans/${plans[name]}/plan`))

test.each(['gongni.sqlite', 'backup.sqlite'])(
  '[O5] %s of 087eeb9 keeps its texts, and the adopted values, rows and codes',
  async (file) => {
    const server = await startOnReleased('087eeb9', file)
    const chair = new Person(server, expected.chair.cookie, expected.chair.me)
    for (const [path, response] of Object.entries<object>(expected.responses)) {
      const wanted = path.endsWith('/baseline') ? { ...response, reading: READING } : response
      if (!rereadPaths.has(path)) expect(await getJson(chair, path), path).toMatchObject(wanted)
    }
    for (const [name, id] of Object.entries<PlanId>(plans))
      expect(await textFor(chair, id), name).toBe(expected.texts[id])
    for (const plan of [plans.adopted, plans.english]) {
      const bundle = await getBytes(chair, `/plans/${plan}/bundle`)
      expect(await verifyBundle(bundle, { code: codes[plan] })).toMatchObject({ ok: true })
      expect(await withStore(server, (store) => loadProgress(store, plan))).toMatchObject(
        expected.progress[plan],
      )
    }
    expect(await withStore(server, (store) => store.verify())).toMatchObject({ plans: 5 })
  },
)
