import { expect, onTestFinished, test, vi } from 'vitest'
import * as Y from 'yjs'
import { Presence } from '../../../client/sync/session/presence.ts'

test.each([
  ['is batched while its writer is alone', false, 0],
  ['goes out at once to a colleague', true, 1],
])('a cursor %s, without the copy that y-tiptap adds', (_name, hasColleague, updates) => {
  const presence = new Presence(new Y.Doc())
  onTestFinished(() => presence.destroy())
  if (hasColleague) presence.states.set(presence.clientID + 1, {})
  const onUpdate = vi.fn()
  presence.on('update', onUpdate)
  presence.setLocalState({ cursor: 'here', lastSelection: { body: 'here' } })
  expect(presence.getLocalState()).toEqual({ cursor: 'here' })
  expect(onUpdate).toHaveBeenCalledTimes(updates)
})
