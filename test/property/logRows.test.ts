/** Consecutive frames of one connection are merged into one log row, which must equal the separate frames. */
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import * as Y from 'yjs'
import { validateAndApply } from '../../server/relay/validate/validateUpdate.ts'
import { toAppend, type BatchRow, groupIntoRows } from '../../server/relay/batch/rows.ts'
import type { AcceptedFrame } from '../../server/relay/batch/validateFrame.ts'
import { docOfLog } from '../../server/store/text/apply.ts'
import { PlanId } from '#shared/plan/ids.ts'
import { BODY, FRONT } from '#shared/text/schema.ts'
import { sampled } from '../harness/cases.ts'
import { paragraphOf } from '../harness/rawClient.ts'
import { validatorOver, writerState } from '../harness/validation.ts'

const PLAN = PlanId.parse('p'.repeat(22))
const start = new Y.Doc()
start.getXmlFragment(BODY).insert(0, ['一、指导思想', '二、工作目标'].map(paragraphOf))
const START = Y.encodeStateAsUpdate(start)

const ACTS = [
  'type',
  'type',
  'type',
  'paste',
  'erase',
  'bold',
  'paragraph',
  'remove',
  'title',
  'undo',
] as const
const step = fc.record({
  writer: fc.nat(2),
  /** Which of the writer's two connections sends. */
  tab: fc.nat(1),
  /** A writer whose state is copied first, sent or not, as between two tabs. */
  copiesFrom: fc.option(fc.nat(2), { freq: 3 }),
  acts: fc.array(fc.record({ act: fc.constantFrom(...ACTS), at: fc.nat(1000) }), {
    minLength: 1,
    maxLength: 6,
  }),
  sends: fc.constantFrom('update', 'update', 'update', 'difference', 'state', 'nothing'),
})
const batches = fc.array(fc.array(step, { maxLength: 15 }), { minLength: 1, maxLength: 4 })

class Writer {
  readonly doc = new Y.Doc()
  private readonly body = this.doc.getXmlFragment(BODY)

  constructor(nth: number) {
    this.doc.clientID = 100 + nth
    Y.applyUpdate(this.doc, START)
  }

  /** Applies an edit and returns its updates. */
  perform(act: (typeof ACTS)[number], at: number): Uint8Array[] {
    const made: Uint8Array[] = []
    const keep = (update: Uint8Array): number => made.push(update)
    this.doc.on('update', keep)
    this.doc.transact(() => this.write(act, at))
    this.doc.off('update', keep)
    return made
  }

  private write(act: (typeof ACTS)[number], at: number): void {
    const { body, doc } = this
    if (act === 'title') doc.getMap(FRONT).set('title', at)
    if (act === 'paragraph') body.insert(at % (body.length + 1), [paragraphOf('新的一段')])
    if (body.length === 0) return
    if (act === 'remove') body.delete(at % body.length)
    const element = body.length === 0 ? null : body.get(at % body.length)
    const text = element instanceof Y.XmlElement ? element.get(0) : null
    if (!(text instanceof Y.XmlText)) return
    if (act === 'type') text.insert(at % (text.length + 1), '字句')
    if (act === 'paste') text.insert(at % (text.length + 1), '段'.repeat(at * 5))
    if (text.length > 2 && act === 'erase') text.delete(at % (text.length - 1), 2)
    if (text.length > 2 && act === 'bold') text.format(at % (text.length - 1), 2, { bold: true })
  }
}

const connectionOf = (writer: number) => writerState(String(writer))

const contentOf = (updates: readonly Uint8Array[]): string[] => {
  const doc = docOfLog(PLAN, updates)
  const clocks = [...Y.decodeStateVector(Y.encodeStateVector(doc))].map(String).toSorted()
  return [doc.getXmlFragment(BODY).toJSON(), JSON.stringify(doc.getMap(FRONT).toJSON()), ...clocks]
}

/** Checks that a row's metadata matches its frames. */
function expectRow(row: BatchRow): void {
  const { user, session, clients, update } = toAppend(row)
  for (const { item } of row.frames)
    expect(item.state.connection.person).toMatchObject({ user: { id: user }, session })
  expect(new Set(clients)).toEqual(new Set(Y.parseUpdateMeta(update).to.keys()))
  // History must see the text just before each deletion.
  const written = row.frames.findIndex((frame) => frame.clients.length > 0)
  expect(written < 0 ? [] : row.frames.slice(written + 1).filter(({ deletes }) => deletes > 0)).toEqual([])
}

test('[W1][W2][W4] a batch’s merged rows are equivalent to its frames', async () => {
  let [frames, rows, gaps] = [0, 0, 0]
  await fc.assert(
    fc.property(batches, (all) => {
      const log = [START]
      const text = validatorOver(log)
      const writers = [0, 1, 2].map((nth) => ({
        of: new Writer(nth),
        tabs: [connectionOf(nth), connectionOf(nth)],
      }))
      for (const steps of all) {
        const accepted: AcceptedFrame[] = []
        for (const { writer, tab, copiesFrom, acts, sends } of steps) {
          const from = writers[writer]
          const connection = from?.tabs[tab]
          if (from === undefined || connection === undefined) continue
          const { doc } = from.of
          const other = copiesFrom === null ? null : writers[copiesFrom]?.of.doc
          if (other) Y.applyUpdate(doc, Y.encodeStateAsUpdate(other, Y.encodeStateVector(doc)))
          const made = acts.flatMap(({ act, at }) => from.of.perform(act, at))
          const whole = (): Uint8Array =>
            Y.encodeStateAsUpdate(doc, sends === 'state' ? undefined : text.vector())
          for (const update of sends === 'update' ? made : sends === 'nothing' ? [] : [whole()]) {
            const checked = text.validate(update, connection)
            expect(checked.kind).not.toBe('refused')
            if (checked.kind === 'stored') accepted.push(checked)
            if (checked.kind === 'gap') gaps += 1
          }
        }
        const merged = groupIntoRows(accepted, false)
        expect(merged.flatMap((row) => row.frames)).toEqual(accepted)
        const single = groupIntoRows(accepted, true)
        expect(single.map(({ update }) => update)).toEqual(accepted.map(({ update }) => update))
        expect(contentOf([...log, ...merged.map(({ update }) => update)])).toEqual(
          contentOf([...log, ...single.map(({ update }) => update)]),
        )
        for (const row of merged) {
          expectRow(row)
          // Each row depends only on earlier rows, and is entirely new.
          const verdict = validateAndApply(row.update, docOfLog(PLAN, log))
          expect(verdict.kind).toBe('new')
          if (verdict.kind === 'new') expect(verdict.update).toEqual(row.update)
          log.push(row.update)
        }
        frames += accepted.length
        rows += merged.length
      }
      expect(Y.decodeStateVector(text.vector())).toEqual(
        Y.decodeStateVector(Y.encodeStateVector(docOfLog(PLAN, log))),
      )
    }),
    { numRuns: sampled(50, 150) },
  )
  // Guards against a vacuous test.
  expect(rows / frames).toBeLessThan(0.75)
  expect(gaps).toBeGreaterThan(0)
})
