/** Three members edit and delete at random, some offline. Every word is unique, so the texts alone tell what was lost. */
import { expect } from 'vitest'
import * as Y from 'yjs'
import { recordChunks } from '../../server/store/history/blockLog.ts'
import { findDeletions, type FoundDeletion } from '../../server/store/history/deletionJob.ts'
import { PlanId, UserId } from '#shared/plan/ids.ts'
import { blocksWithImages } from '#shared/text/blocksWithImages.ts'
import { restorePassages } from '#shared/writing/merge/restorePassages.ts'
import { scenario } from '../harness/cases.ts'
import { type Edit, edit, press, type } from '../harness/merge/editor.ts'
import { layoutOf } from '../harness/merge/oracle.ts'
import { randomEdit, type Session } from '../harness/merge/randomEdits.ts'
import { fork, threeWay } from '../harness/merge/replicas.ts'
import { WORD, Writer } from '../harness/merge/words.ts'

const USERS = ['a', 'b', 'c'].map((letter) => UserId.parse(letter.repeat(22)))
const PLAN = PlanId.parse('p'.repeat(22))
const TURNS = 12
const TURN_MS = 120_000

const wordsIn = (text: string): string[] => text.match(WORD) ?? []
const linesOf = (doc: Y.Doc): string[] => blocksWithImages(doc).map(({ text }) => text.replace(/^\d+、/u, ''))
const wordsOf = (doc: Y.Doc): string[] => wordsIn(linesOf(doc).join('\n'))

type Row = { update: Uint8Array; author: UserId; at: number }
type Passage = { text: string; author: UserId; isWhole: boolean }

/** Deletes a paragraph's text, or its first clause, in one of the ways that people do. Returns the words. */
function deleteText(editor: Parameters<Edit>[0], writer: Writer): string {
  const { doc } = editor.state
  const inside = doc.resolve(writer.oneOf(layoutOf(doc).places).position)
  const whole = inside.parent.textContent
  const text = writer.between(0, 2) === 0 ? (/^[^，]+，/u.exec(whole)?.[0] ?? whole) : whole
  const [from, to] = [inside.start(), inside.start() + text.length]
  const way = writer.oneOf(['select', 'overtype', 'backspace', 'delete'] as const)
  if (way === 'select' || way === 'overtype') type(way === 'select' ? '' : '新', from, to)
  else
    for (let left = text.length; left > 0; left--) {
      const position = way === 'delete' ? from : from + left - 1
      type('', position, position + 1)
    }
  if (way === 'backspace' && text === whole && inside.depth === 1) press('Backspace', from)
  return text.replace(/^\d+、/u, '')
}

function play(seed: number): { rows: Row[]; last: Y.Doc; deleted: Passage[]; lost: Set<string> } {
  const writer = new Writer(seed)
  const session: Session = {
    writer,
    slots: new Map(),
    reshaped: new Set(),
    focus: writer.between(0, 99) / 100,
    isExtended: true,
  }
  const states = [writer.plan(1, seed % 2 === 0)]
  const rows: Row[] = states.map((doc) => ({
    update: Y.encodeStateAsUpdate(doc),
    author: writer.oneOf(USERS),
    at: 0,
  }))
  const [deleted, lost]: [Passage[], Set<string>] = [[], new Set()]
  for (const [turn, server] of states.entries()) {
    if (turn === TURNS) break
    const [author, kind] = [
      writer.oneOf(USERS),
      writer.oneOf(['edit', 'edit', 'offline', 'text', 'block'] as const),
    ]
    const log = (update: Uint8Array): void => void rows.push({ update, author, at: turn * TURN_MS })
    const from = kind === 'offline' ? writer.oneOf(states) : server
    const own = fork(10 + turn, from)
    if (kind !== 'offline') own.on('update', log)
    const cut: string[] = []
    edit(own, (editor) => {
      if (kind === 'text') return cut.push(deleteText(editor, writer))
      if (kind !== 'block') return randomEdit(editor, session)
      const { doc, tr } = editor.state
      const inside = doc.resolve(writer.oneOf(layoutOf(doc).places).position)
      const isLarge = inside.depth > 1 && writer.between(0, 2) > 0
      return editor.view.dispatch(
        tr.deleteRange(inside.before(isLarge ? inside.depth : 1), inside.after(isLarge ? inside.depth : 1)),
      )
    })
    own.off('update', log)
    const next = kind === 'offline' ? threeWay(from, own, server).doc : own
    if (kind === 'offline') log(Y.encodeStateAsUpdate(next, Y.encodeStateVector(server)))
    const kept = new Set(wordsOf(next))
    const isGone = (text: string): boolean =>
      wordsIn(text).length > 0 && !wordsIn(text).some((word) => kept.has(word))
    // A line of one word that is typed over is a rewording.
    const lines = linesOf(server).filter(
      (line) => isGone(line) && (kind === 'text' || kind === 'block' || wordsIn(line).length > 1),
    )
    for (const text of lines) deleted.push({ text, author, isWhole: true })
    for (const text of cut)
      if (!lines.includes(text) && text.length >= 4) deleted.push({ text, author, isWhole: false })
    for (const word of wordsOf(server)) if (!kept.has(word)) lost.add(word)
    states.push(next)
  }
  return { rows, last: states.at(-1) ?? new Y.Doc(), deleted, lost }
}

/** A chunk ends among the rows. */
const FROM = 990

function listed(rows: readonly Row[]): FoundDeletion[] {
  const chunks = recordChunks({
    from: FROM,
    start: { plan: PLAN, updates: [] },
    updates: rows.map(({ update }) => update),
    authors: rows.map(({ author }) => author),
    times: rows.map(({ at }) => at),
  })
  return findDeletions({ chunks, limit: 1_000 })
}

let restored = 0

scenario({
  title: '[W15] every deleted passage is listed under its deleter, and is restored as it last stood',
  test: 8,
  soak: 1_000,
  run: (seed) => {
    const { rows, last, deleted, lost } = play(seed)
    const entries = listed(rows).flatMap(({ passages, ...deletion }) =>
      passages.map((passage) => ({ ...deletion, passage })),
    )
    for (const { passage } of entries)
      if (passage.before + passage.after === '' && wordsIn(passage.text).length > 0)
        expect(
          wordsIn(passage.text).some((word) => lost.has(word)),
          `${passage.text} was only moved`,
        ).toBe(true)

    const present = wordsOf(last)
    // A merge may have brought a passage back.
    const missing = deleted.filter(({ text }) => !wordsIn(text).some((word) => present.includes(word)))
    for (const [index, { text, author, isWhole }] of missing.entries()) {
      const entry = entries.find(
        (one) => one.passage.text.trim().replace(/^\d+、/u, '') === text && one.author === author,
      )
      if (entry === undefined)
        expect.unreachable(`${text} is not among ${entries.map(({ passage }) => passage.text).join(' | ')}`)
      const [earlier, doc] = [new Y.Doc(), fork(99, last)]
      for (const { update } of rows.slice(0, entry.seq - FROM)) Y.applyUpdate(earlier, update)
      restorePassages(doc, earlier, [entry.passage])
      const holders = linesOf(doc).filter((line) => line.includes(text))
      expect(holders, text).toHaveLength(1)
      if (
        isWhole &&
        !blocksWithImages(last).some(({ id, kind }) => id === entry.passage.block && kind === 'cell')
      )
        expect(holders).toEqual([text])
      expect(
        wordsOf(doc).filter((word) => present.includes(word)),
        `the text around ${text}`,
      ).toEqual(present)
      restored += 1
      if (index > 0) continue
      const update = Y.encodeStateAsUpdate(doc, Y.encodeStateVector(last))
      const after = listed([...rows, { update, author, at: 100 * TURN_MS }]).flatMap(
        ({ passages }) => passages,
      )
      expect(after).not.toContainEqual(entry.passage)
    }
  },
  checkTotals: () => {
    console.info(`${restored} passages restored`)
    expect(restored).toBeGreaterThan(20)
  },
})
