import { expect } from 'vitest'
import { readRecordState } from '../../../server/store/record/recordState.ts'
import type { RefusalCode } from '#shared/plan/validation/refusals.ts'
import { PlanRow } from '#shared/wire/api.ts'
import { TestApp } from '../../harness/testApp.ts'

/** The in-process app with one person of each role and a draft. */
export async function committee() {
  const app = new TestApp()
  const people = await app.committee()
  const { chair, member, delegate, plan } = people
  const stored = () =>
    ['journal', 'plans', 'frozen_texts'].map((table) => app.db.all(`SELECT * FROM ${table}`))
  return {
    ...people,
    app,
    voters: [chair, member, delegate],
    stage: async () => (await chair.send('GET', `/plans/${plan}`)).as(PlanRow).stage,
    rounds: async () => (await readRecordState(app.store, plan)).rounds,
    /** Asserts the refusal, and that nothing was stored. */
    expectRefusal: async (code: RefusalCode, attempt: () => Promise<unknown>) => {
      const before = stored()
      await expect(attempt()).rejects.toThrow(new Error(code))
      expect(stored()).toEqual(before)
    },
  }
}
