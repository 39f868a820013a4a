import { expect, onTestFinished, test, vi } from 'vitest'
import * as Y from 'yjs'
import { SqliteConnection } from '../../../server/store/sqlite/connection.ts'
import { SCHEMA_VERSION } from '#shared/text/schema.ts'
import { InProcessRelay } from '../../harness/inProcessRelay.ts'
import { Client, ready } from '../../harness/rawClient.ts'

test.each([
  ['a demotion', "UPDATE members SET role = 'reader'", { access: { mayWrite: false }, closed: null }],
  ['a freeze', "UPDATE plans SET stage = 'ballot'", { access: { mayWrite: false }, closed: null }],
  ['an ended session', 'DELETE FROM sessions', { closed: 1008 }],
])('[W6][H3][H8][H9] %s by another process reaches a connection within a second', async (_, sql, state) => {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] })
  const local = new InProcessRelay()
  onTestFinished(() => local.close())
  const socket = local.dial(await local.plan('计划'), local.member('member'), SCHEMA_VERSION)
  const client = await ready(new Client(socket, new Y.Doc()))
  // The first poll refreshes whether or not anything changed.
  await vi.advanceTimersByTimeAsync(1_000)

  const other = new SqliteConnection(local.db.folder)
  other.run(sql)
  other.close()
  await vi.advanceTimersByTimeAsync(1_000)

  // The clock now stands still, so no later poll can end this wait.
  await client.until(() => client.closed !== null || client.access?.mayWrite === false)
  expect(client).toMatchObject(state)
})
