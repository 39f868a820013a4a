/**
 * One seeded history: 2 to 4 replicas edit offline and return. The server takes a backlog only if it was merged
 * against the head of the log, so a replica that returns together with another merges a second time.
 */
import { ySyncPluginKey } from '@tiptap/y-tiptap'
import * as Y from 'yjs'
import type { Conflict } from '#shared/text/merge/merging/conflict.ts'
import { applyChoice } from '#shared/writing/merge/resolve.ts'
import { BODY } from '#shared/text/schema.ts'
import { edit, shown } from './editor.ts'
import { type Authorship, type Layout, layoutOf, mergeFaults, textFaults, versionOf } from './oracle.ts'
import { type Made, randomEdit, type Session } from './randomEdits.ts'
import { fork, type Merge } from './replicas.ts'
import { WORD, Writer } from './words.ts'

export type Outcome = {
  /** The first wrong merge: its faults, the edits and the four texts. */
  failure: string | null
  edits: number
  conflicts: Conflict[]
  /** No two replicas touched the same words or block. */
  isDisjoint: boolean
}

type State = { doc: Y.Doc; layout: Layout }
const stateOf = (doc: Y.Doc): State => ({ doc, layout: layoutOf(shown(doc)) })

/** Choosing our version must bring its new words in, and take out only words that the conflict showed. */
function* choiceFaults(
  result: State,
  base: Layout,
  conflict: Conflict,
  authorship: Authorship,
): Generator<string> {
  const doc = fork(99, result.doc)
  const outcome = applyChoice(doc, conflict, 'ours')
  if (outcome === 'changed' || outcome === 'missing') yield `choosing ours gave "${outcome}"`
  const { layout } = stateOf(doc)
  for (const fault of textFaults(layout, authorship)) yield `after choosing ours: ${fault}`
  for (const word of conflict.kind === 'position' ? [] : (conflict.ours.match(WORD) ?? []))
    if (!base.of.has(word) && !layout.of.has(word)) yield `choosing ours did not bring ${word}`
  for (const { word } of result.layout.places)
    if (!layout.of.has(word) && !versionOf(conflict, 'theirs').includes(word))
      yield `choosing ours removed ${word}`
}

/** The blocks that are not the same in all the layouts. */
function printDifferences(layouts: Record<string, Layout>): string[] {
  const texts = Object.values(layouts).map(({ doc }) =>
    doc.children.map((node) => `${node.toString()}${node.attrs['months'] ?? ''}`),
  )
  return Object.keys(layouts).map(
    (name, index) =>
      `${name}: ${texts[index]?.map((line) => (texts.every((text) => text.includes(line)) ? (line.match(WORD)?.[0] ?? '·') : line)).join(' ')}`,
  )
}

/** Makes a replica's offline edits. In an extended history, its author undoes some of them. */
function editOffline(doc: Y.Doc, session: Session): Made[] {
  const { writer, isExtended } = session
  const history = new Y.UndoManager(doc.getXmlFragment(BODY), {
    trackedOrigins: new Set([ySyncPluginKey]),
    captureTimeout: Infinity,
  })
  const made: Made[] = []
  edit(doc, (editor) => {
    for (let count = writer.between(2, 5); count > 0; count--) {
      history.stopCapturing()
      made.push(randomEdit(editor, session))
      if (isExtended && writer.between(0, 5) === 0 && history.undo())
        made.push({ name: 'undo', footprint: [] })
    }
  })
  history.destroy()
  return made
}

export function runHistory(seed: number, merge: Merge, isExtended = false): Outcome {
  const writer = new Writer(seed)
  const focus = writer.between(0, 1) === 0 ? null : writer.between(0, 99) / 100
  const pasteEdges = new Set<string>()
  const session: Session = { writer, slots: new Map(), reshaped: new Set(), focus, isExtended, pasteEdges }
  const authorship = { written: writer.written, slots: session.slots, pasteEdges }
  let server = stateOf(writer.plan(1, isExtended))
  const replicas = Array.from({ length: writer.between(2, 4) }, (_, index) => {
    const doc = fork(writer.between(10, 99) * 10 + index, server.doc)
    const made = editOffline(doc, session)
    return { base: server, own: stateOf(doc), made }
  })
  const footprints = replicas.flatMap(({ made }) => [...new Set(made.flatMap(({ footprint }) => footprint))])
  const outcome: Outcome = {
    failure: null,
    edits: replicas.flatMap(({ made }) => made).length,
    conflicts: [],
    isDisjoint: new Set(footprints).size === footprints.length,
  }

  // Two people can type the same word, and only one of them in a block that was split or joined.
  const slotOf = (word: string): string => session.slots.get(word) ?? word
  const reshapedSlots = new Set([...session.reshaped].map(slotOf))
  const reshaped = new Set([...writer.written].filter((word) => reshapedSlots.has(slotOf(word))))

  const catchUp = (replica: (typeof replicas)[number]): void => {
    const { base, own } = replica
    if (base === server || outcome.failure !== null) return
    const { doc, conflicts } = merge(base.doc, own.doc, server.doc)
    const result = stateOf(doc)
    const layouts = { base: base.layout, ours: own.layout, theirs: server.layout, result: result.layout }
    const again = merge(server.doc, doc, server.doc)
    const faults = [
      ...mergeFaults({ ...layouts, conflicts }, authorship, reshaped),
      ...conflicts.flatMap((conflict) => [...choiceFaults(result, base.layout, conflict, authorship)]),
      ...(again.conflicts.length === 0 && shown(again.doc).eq(result.layout.doc)
        ? []
        : ['the repair needs another repair']),
    ]
    const edits = replicas.map(({ made }) => made.map(({ name }) => name).join(', '))
    if (faults.length > 0)
      outcome.failure = [faults.slice(0, 3).join('; '), edits.join(' | '), ...printDifferences(layouts)].join(
        '\n',
      )
    outcome.conflicts.push(...conflicts)
    replica.base = server
    replica.own = result
  }
  for (const [index, replica] of replicas.entries()) {
    for (const rival of replicas.slice(index + 1)) if (writer.between(0, 2) === 0) catchUp(rival)
    catchUp(replica)
    server = replica.own
  }
  return outcome
}
