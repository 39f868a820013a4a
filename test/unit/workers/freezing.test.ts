import { expect, test } from 'vitest'
import * as Y from 'yjs'
import { BODY } from '#shared/text/schema.ts'
import { PlanCreated } from '#shared/wire/api.ts'
import { adopt, identify } from '../../harness/adoption.ts'
import { holdJob } from '../../harness/heldJobs.ts'
import { committee } from '../adoption/committee.ts'

test('[P7] freezing holds no transaction, and is refused if an edit is committed meanwhile', async () => {
  const { app, chair, plan, stage } = await committee()
  const { store } = app
  const job = holdJob('frozenText')
  const adopting = adopt(chair, plan)
  await job.started
  const { doc, seq } = await store.texts.load(plan)
  doc.getXmlFragment(BODY).delete(1, 1)
  const row = { user: (await identify(chair)).id, session: '', update: Y.encodeStateAsUpdate(doc) }
  await store.transaction(() => store.log.append(plan, seq, [row], app.clock))
  job.release()
  await expect(adopting).rejects.toThrow('text-changed')
  expect(await stage()).toBe('draft')
})

test('two people who start an amendment at once get the same one', async () => {
  const { chair, member, plan } = await committee()
  await adopt(chair, plan)
  const answers = await Promise.all(
    [chair, member].map((who) => who.send('POST', `/plans/${plan}/amendment`)),
  )
  const results = answers.map((answer) => answer.as(PlanCreated))
  expect(results.filter(({ created }) => created)).toHaveLength(1)
  expect(results[0]?.plan.id).toBe(results[1]?.plan.id)
})
