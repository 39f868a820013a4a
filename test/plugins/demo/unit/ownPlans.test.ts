/** `npm run soak -- --item whole-year --plans DIR` takes every plan in a folder through this. `npm test` takes two of ours. */
import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { readOwn } from '../../../../server/plugins/demo/sample/command.ts'
import { runBinderJob } from '../../../../server/plugins/year/export/jobs.ts'
import { loadProgress } from '../../../../server/plugins/year/progress/loadProgress.ts'
import { loadBinder } from '../../../../server/plugins/year/export/binder.ts'
import { createSample } from '../../../../server/plugins/demo/sample/sample.ts'
import { PLUGINS } from '../../../../server/plugins/index.ts'
import { readPlan } from '#shared/reading/reader/read.ts'
import { nodesOfBlocks } from '#shared/text/toNodes.ts'
import { draftNextYear } from '#shared/plugins/year/nextYear/draft.ts'
import { testId } from '../../../harness/ids.ts'
import { TestApp } from '../../../harness/testApp.ts'

const { GONGNI_PLANS } = process.env
const folder = GONGNI_PLANS ?? 'test/fixtures/readings'
const files =
  GONGNI_PLANS === undefined
    ? ['english.txt', 'street.txt']
    : readdirSync(folder).filter((name) => /\.(?:txt|docx?|wps|rtf|xlsx|csv|html?)$/iu.test(name))

/** A row for each month is the most that one sentence can mean. */
const MAX_ROWS_OF_A_SENTENCE = 12

test.each(files)('%s goes through a closed year, its binder and next year’s draft', async (name) => {
  const { store, clock, url } = new TestApp()
  const server = { store, now: () => clock, url: () => url }
  const content = await readOwn(join(folder, name))
  const { plan } = await createSample({ ...server, plugins: PLUGINS }, 'closed', content)
  expect(await store.plans.find(plan)).toMatchObject({ stage: 'closed' })

  const progress = (await loadProgress(store, plan)) ?? expect.fail('the plan has no progress')
  const sentences = Map.groupBy(progress.rows, ({ block, quote }) => `${block} ${quote}`)
  expect(
    [...sentences].filter(([, rows]) => rows.length > MAX_ROWS_OF_A_SENTENCE).map(([key]) => key),
  ).toEqual([])
  expect(progress.rows.filter(({ status }) => status === 'unreported').map(({ title }) => title)).toEqual([])
  for (const { invented, note } of progress.reports)
    expect([invented, note]).toEqual([true, expect.stringMatching(/示例|範例|sample/u)])

  const job = await loadBinder(
    server,
    plan,
    { user: null, role: 'chair', sees: async () => true },
    { today: '2026-01-08' },
  )
  expect(job.documents.map(({ summary }) => summary)).toEqual([null, 'year-end'])
  await runBinderJob(job)

  const { front, blocks, nodes = nodesOfBlocks(blocks) } = content
  const next = draftNextYear({ front, nodes, progress }, 1, testId)
  expect(readPlan(next.front, next.blocks).monthly.length).toBeGreaterThanOrEqual(
    progress.baseline.items.length,
  )
})
