import { expect, onTestFinished, test, vi } from 'vitest'
import * as Y from 'yjs'
import { COMPACT_INTERVAL_MS, IDLE_TAIL_ROWS } from '../../../server/store/compaction/compactor.ts'
import { BODY, SCHEMA_VERSION } from '#shared/text/schema.ts'
import { SCHOOL_YEAR } from '../../fixtures/plans.ts'
import { InProcessRelay } from '../../harness/inProcessRelay.ts'
import { Client, paragraphOf, ready } from '../../harness/rawClient.ts'

/** More rows than an active plan may have after its snapshot. */
const MANY = 510

test('[W10] compaction is throttled while a plan is edited, and runs again when everyone has left', async () => {
  const here = new InProcessRelay()
  onTestFinished(() => here.close())
  const { deps } = here.relay
  const start = deps.now()
  const compact = vi.spyOn(deps.compactor, 'compact')
  const now = vi.spyOn(deps, 'now').mockReturnValue(start)
  const socket = here.dial(await here.plan(SCHOOL_YEAR), here.chair, SCHEMA_VERSION)
  const client = new Client(socket, new Y.Doc())
  await ready(client)
  const paragraph = paragraphOf('字')
  client.doc.getXmlFragment(BODY).insert(0, [paragraph])
  const words = paragraph.get(0) as Y.XmlText
  /** Waits for each acknowledgement, so that every character is its own row. */
  const write = async (rows: number): Promise<void> => {
    for (let nth = 0; nth < rows; nth++) {
      words.insert(words.length, '字')
      await client.until(() => client.acked === client.sent)
    }
  }
  await write(MANY)
  expect(compact).toHaveBeenCalledTimes(1)
  await write(MANY)
  expect(compact).toHaveBeenCalledTimes(1)
  now.mockReturnValue(start + COMPACT_INTERVAL_MS)
  await write(1)
  expect(compact).toHaveBeenCalledTimes(2)
  // The clock is set back by a day.
  now.mockReturnValue(start - 24 * 3_600_000)
  await write(MANY)
  expect(compact).toHaveBeenCalledTimes(3)
  await write(IDLE_TAIL_ROWS)
  expect(compact).toHaveBeenCalledTimes(3)
  socket.terminate()
  await vi.waitUntil(() => here.relay.documents() === 0, 10_000)
  expect(compact).toHaveBeenCalledTimes(4)
})
