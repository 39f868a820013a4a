import { expect, onTestFinished, test, vi } from 'vitest'
import * as Y from 'yjs'
import { DeadlineError } from '../../../server/lib/workers/thread.ts'
import type { PlanId } from '#shared/plan/ids.ts'
import { SCHEMA_VERSION } from '#shared/text/schema.ts'
import { SCHOOL_YEAR } from '../../fixtures/plans.ts'
import { holdJob } from '../../harness/heldJobs.ts'
import { InProcessRelay } from '../../harness/inProcessRelay.ts'
import { Client, ready } from '../../harness/rawClient.ts'

const saved = (client: Client): Promise<void> => client.until(() => client.acked === client.sent)

/** A plan whose latest edit is held in a worker. */
async function slowPlan() {
  const here = new InProcessRelay()
  onTestFinished(() => here.close())
  const join = (plan: PlanId, doc = new Y.Doc()) =>
    ready(new Client(here.dial(plan, here.chair, SCHEMA_VERSION), doc))
  const plan = await here.plan(SCHOOL_YEAR)
  const [writer, colleague] = [await join(plan), await join(plan)]
  const job = holdJob('validate')
  writer.type('积压')
  await job.started
  return { here, plan, join, writer, colleague, job }
}

test('[P2][P7] while a plan waits for a worker, the same user creates, opens and edits another', async () => {
  const { here, plan, join, writer, colleague, job } = await slowPlan()
  writer.type('随后')
  const other = await join(await here.plan(SCHOOL_YEAR))
  other.type('照常')
  await saved(other)
  expect(await here.store.log.head(plan)).toBe(1)
  expect(colleague.text()).not.toContain('积压')

  job.release()
  await saved(writer)
  await colleague.until(() => colleague.text() === writer.text())
  expect([writer.refused, here.faults]).toEqual([[], []])
})

test('[P1][W18] a terminated job closes only its plan, and the edit arrives after reconnecting', async () => {
  const { here, plan, join, writer, job } = await slowPlan()
  const other = await join(await here.plan(SCHOOL_YEAR))
  job.fail(new DeadlineError())
  await writer.until(() => writer.closed !== null)
  expect([writer.closed, other.closed, await here.store.log.head(plan)]).toEqual([1011, null, 1])
  await saved(await join(plan, writer.doc))
  expect((await join(plan)).text()).toContain('积压')
})

test('[W6] an edit that is in a worker when the plan freezes is refused', async () => {
  const { here, plan, writer, job } = await slowPlan()
  await here.store.plans.setStage(plan, 'ballot')
  job.release()
  await writer.until(() => writer.refused.length > 0)
  expect([writer.refused[0]?.code, await here.store.log.head(plan)]).toEqual(['plan-frozen', 1])
})

test('[O2] a job that does not end cannot prevent shutdown', async () => {
  const { here, writer } = await slowPlan()
  await here.relay.close()
  await vi.waitUntil(() => writer.closed === 1001, 10_000)
  expect(writer.acked).toBeLessThan(writer.sent)
})
