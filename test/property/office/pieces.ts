/** Work that is written without a network. Each piece arrives once, or is still listed to its owner (RULES L10, L11). */
import { expect } from 'vitest'
import * as Y from 'yjs'
import { exportHolding, unsentWork } from '../../../client/sync/holdings/holdings.ts'
import { unsentWords } from '../../../client/sync/holdings/unsentWords.ts'
import type { PlanSession } from '../../../client/sync/planSession.ts'
import { PrivateCopyStore } from '../../../client/sync/record/privateCopyStore.ts'
import { docOf } from '../../../client/sync/yjs/updates.ts'
import { planScope } from '../../../server/store/record/journal.ts'
import type { Store } from '../../../server/store/store.ts'
import { prepareFile } from '#shared/plan/files/prepareFile.ts'
import type { EventId, PlanId, UserId } from '#shared/plan/ids.ts'
import { knownEvents } from '#shared/record/events.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { PDF } from '../../harness/images.ts'
import { reported } from '../../harness/progress.ts'
import { ANCHOR } from '../../harness/testApp.ts'
import { type } from '../../unit/sync/device.ts'
import { holdingsOf, marksIn } from './holdings.ts'

/** Returns the id of its event, if it has one. */
type Write = (session: PlanSession, mark: string, user: UserId) => Promise<EventId | void> | EventId | void

export const OFFLINE = {
  edit: ({ doc }, mark) => type(doc, mark),
  comment: ({ journal }, text) => journal.propose({ kind: 'comment', anchor: ANCHOR, text }),
  reply({ journal }, text) {
    const thread = journal.threads.get().at(-1)?.id
    return journal.propose(
      thread ? { kind: 'reply', thread, text } : { kind: 'comment', anchor: ANCHOR, text },
    )
  },
  draft: ({ journal }, text) => journal.keepDraft({ key: text, text, anchor: null }),
  suggesting({ doc, plan }, mark, user) {
    const [base, store] = [Y.encodeStateAsUpdate(doc), new PrivateCopyStore(user, plan)]
    const copy = docOf(base)
    type(copy, mark)
    return store.save({ id: mark, base }, 1, Y.encodeStateAsUpdate(copy)).finally(() => store.close())
  },
  /** The server refuses it unless the plan is adopted. */
  async report({ files, journal }, note) {
    const { bytes, ...file } = prepareFile(PDF)
    await files.add({ ...file, bytes })
    const adds = { title: '慰问', section: null, unplanned: true }
    return journal.propose(reported({ adds, note, files: [{ ...file, name: '签到表.pdf' }] }))
  },
} satisfies Record<string, Write>

/** `isDue` until it has arrived. The rest of the model follows it from there. */
type Piece = { plan: PlanId; owner: UserId; isDue: boolean }

export class Pieces {
  private readonly all = new Map<string, Piece>()

  add(mark: string, plan: PlanId, owner: UserId): void {
    this.all.set(mark, { plan, owner, isDue: true })
  }

  /** Whatever its old address still held of a person's own work must reach the new one. */
  carry(owner: UserId, held: ReadonlySet<string>): void {
    for (const [mark, piece] of this.all) if (piece.owner === owner && held.has(mark)) piece.isDue = true
  }

  async expectAccounted(store: Store, user: UserId, isErased: (mark: string) => boolean): Promise<void> {
    const listed = (await holdingsOf(user)).announced
    for (const holding of await unsentWork([user]))
      for (const mark of marksIn(unsentWords(user, await exportHolding(user, holding)))) listed.add(mark)
    for (const [mark, piece] of this.all) {
      if (piece.owner !== user || isErased(mark)) continue
      const { plan } = piece
      const isKnown = (await store.plans.committeeOf(plan)) !== null
      const bodies = knownEvents(await store.journal.all(planScope(plan))).map(({ body }) => body)
      const text = isKnown ? await store.texts.read(plan, undefined, blocksOfDoc) : []
      // A conflict quotes the text.
      const copies = marksIn([text, bodies.filter((body) => body?.kind !== 'conflict-opened')])
      expect(copies.filter((one) => one === mark).length, `copies of ${mark}`).toBeLessThanOrEqual(1)
      if (marksIn([text, bodies]).includes(mark)) piece.isDue = false
      if (piece.isDue) expect([...listed], `${mark} is stranded`).toContain(mark)
    }
  }
}
