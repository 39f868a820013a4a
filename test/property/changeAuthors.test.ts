/** Three members edit at random, some offline. The replay must name those whose own edits deleted the words. */
import { expect } from 'vitest'
import * as Y from 'yjs'
import { tracedChange } from '../../client/features/history/tracedChange.ts'
import { recordChunks } from '../../server/store/history/blockLog.ts'
import { traceChanges } from '../../server/store/history/traceJob.ts'
import type { Block } from '#shared/plan/blocks/block.ts'
import { difference } from '#shared/plan/compare/difference.ts'
import { PlanId, UserId } from '#shared/plan/ids.ts'
import { tokenDifference } from '#shared/plan/compare/wordDifference.ts'
import { blocksWithImages } from '#shared/text/blocksWithImages.ts'
import { isNamed } from '#shared/text/fromDoc.ts'
import { scenario } from '../harness/cases.ts'
import { edit } from '../harness/merge/editor.ts'
import { randomEdit, type Session } from '../harness/merge/randomEdits.ts'
import { fork, threeWay } from '../harness/merge/replicas.ts'
import { WORD, Writer } from '../harness/merge/words.ts'
import { newId } from '../harness/testApp.ts'

const USERS = [newId(), newId(), newId()].map((id) => UserId.parse(id))
const TURNS = 10

const wordsOf = (...blocks: Block[]): string[] => blocks.flatMap(({ text }) => text.match(WORD) ?? [])

/** What one member did on their own device, before any merge. */
type Turn = { user: UserId; deleted: string[]; cutFrom: string[] }

function turnOf(user: UserId, from: Y.Doc, own: Y.Doc): Turn {
  const [before, after] = [blocksWithImages(from), blocksWithImages(own)]
  const kept = new Set(wordsOf(...after))
  const cutFrom = before.filter((block) => {
    const text = after.find(({ id }) => id === block.id)?.text
    return text === undefined || tokenDifference(block.text, text).some(({ kind }) => kind === 'removed')
  })
  return {
    user,
    deleted: wordsOf(...before).filter((word) => !kept.has(word)),
    cutFrom: [...cutFrom.map(({ id }) => id), ...wordsOf(...cutFrom)],
  }
}

function play(seed: number) {
  const writer = new Writer(seed)
  const focus = writer.between(0, 99) / 100
  const session: Session = { writer, slots: new Map(), reshaped: new Set(), focus }
  const states = [writer.plan()]
  const turns: Turn[] = []
  const updates: Uint8Array[] = []
  /** For each word that is gone, the turn that took it out of the server's text. */
  const deleters = new Map<string, Turn>()
  for (const [index, server] of states.entries()) {
    if (index === TURNS) break
    // Half of the turns start from an older text, and reach the log together with their repair.
    const from = states[writer.between(0, 1) === 0 ? index : writer.between(0, index)] ?? server
    const own = fork(10 + index, from)
    edit(own, (editor) => randomEdit(editor, session))
    const turn = turnOf(writer.oneOf(USERS), from, own)
    const next = from === server ? own : threeWay(from, own, server).doc
    for (const word of turnOf(turn.user, server, next).deleted) deleters.set(word, turn)
    turns.push(turn)
    updates.push(Y.encodeStateAsUpdate(next, Y.encodeStateVector(server)))
    states.push(next)
  }
  return { states, turns, updates, deleters }
}

scenario({
  title: '[W15] the named deleter is the real one, and a merge’s repair is blamed on nobody',
  test: 12,
  soak: 2000,
  run: (seed) => {
    const { states, turns, updates, deleters } = play(seed)
    // The replay starts before the visit, as it does on the server.
    const visit = seed % 4
    const [first = new Y.Doc(), seen = first, last = first] = [states[0], states[visit], states.at(-1)]
    const remaining = new Set(wordsOf(...blocksWithImages(last)))
    const changes = difference(blocksWithImages(seen), blocksWithImages(last))
    const chunks = recordChunks({
      // A chunk ends among the updates.
      from: 997,
      start: { plan: PlanId.parse(newId()), updates: [Y.encodeStateAsUpdate(first)] },
      updates,
      authors: turns.map(({ user }) => user),
      times: [],
    })
    const blames = traceChanges({ chunks, changes: changes.map(tracedChange) })
    for (const [index, change] of changes.entries()) {
      // A block without an id cannot be followed, and its authors are unknown.
      if (change.kind === 'added' || !isNamed(change.before)) continue
      const { id, text } = change.before
      const words = wordsOf(change.before)
      const named = blames[index]?.deleted.filter((user) => user !== null)
      const suspects = turns
        .slice(visit)
        .filter(({ cutFrom }) => [id, ...words].some((one) => cutFrom.includes(one)))
      expect(
        suspects.map(({ user }) => user),
        `who cut from ${text}`,
      ).toEqual(expect.arrayContaining(named ?? []))
      if (change.kind === 'removed') {
        expect(blames[index]?.deleted, `who deleted ${text}`).toHaveLength(1)
        continue
      }
      for (const word of words.filter((one) => !remaining.has(one))) {
        const turn = deleters.get(word)
        // A word that had left for another block counts as taken out by whoever split, joined or converted this one.
        const hasLeft = states
          .slice(visit)
          .some((state) =>
            blocksWithImages(state).some((block) => block.id !== id && block.text.includes(word)),
          )
        if (!hasLeft && turn?.deleted.includes(word))
          expect(named, `who deleted ${word}`).toContain(turn.user)
      }
    }
  },
})
