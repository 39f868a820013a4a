import * as Y from 'yjs'
import { hashOf } from '#shared/plan/lib/hash.ts'
import { blockIdOfNode, type Conflict } from '#shared/text/merge/merging/conflict.ts'
import { applyChanges } from '#shared/text/merge/applying/change.ts'
import { changesBetween } from '#shared/text/merge/applying/divide.ts'
import type { StoredChange } from '#shared/text/merge/storedChange.ts'
import { changedKeys, createNode, deriveId, idsOf } from '#shared/text/merge/node.ts'
import { mergePlans } from '#shared/writing/merge/mergePlans.ts'
import { listChanges } from '#shared/writing/merge/pending.ts'
import { splitTokens } from '#shared/text/merge/tokens.ts'
import { readTree, type Tree } from '#shared/text/merge/tree.ts'
import { carryPositions, commentedText, keepingPositions } from '#shared/text/carryPositions.ts'
import { writeTree } from '#shared/text/merge/write.ts'
import { NODES } from '#shared/text/schema.ts'
import { SET_ASIDE_UPGRADES } from '#shared/upgrade/setAside/steps.ts'
import { upgrade } from '#shared/upgrade/step.ts'
import type { SetAsideRecord } from '../storage/setAsideRecord.ts'
import { strayText } from '../yjs/structStore.ts'
import { docOf } from '../yjs/updates.ts'
import { commonAncestor } from './commonAncestor.ts'
import { lastReading } from './lastReading.ts'
import { deletesUnrelated, undoesOthers } from './undoesOthers.ts'

/** One edit that was set aside. `place` is its block id or `front:<key>`; `key` identifies the edit. */
export type SetAsideEdit = Conflict & { key: string; place: string }

function readOurs({ id }: SetAsideRecord, doc: Y.Doc): Tree {
  const [tree, text] = [readTree(doc), strayText(doc)]
  if (text.trim() === '') return tree
  const stray = { ...createNode(NODES.paragraph, { id: deriveId(id) }), runs: [{ text, marks: '' }] }
  return { ...tree, body: [...tree.body, stray] }
}

/** `doc` has the record's deleted content. `edits` are its changes to its base, once they have been needed. */
type Parsed = { doc: Y.Doc; baseDoc: Y.Doc | null; base: Tree | null; ours: Tree; edits?: Conflict[] }

const parsed = new WeakMap<SetAsideRecord['mine'], Parsed>()

function parse(record: SetAsideRecord): Parsed {
  const { base, mine, reason } = record
  const known = parsed.get(mine)
  if (known !== undefined) return known
  const doc = docOf(mine, { gc: false })
  const baseDoc = base === null || reason === 'restored' ? null : docOf(base)
  const read = { doc, baseDoc, base: baseDoc && readTree(baseDoc), ours: readOurs(record, doc) }
  parsed.set(mine, read)
  return read
}

/** The record's two sides of a merge with `current`, whose tree is `now`. */
function versionsOf(record: SetAsideRecord, current: Y.Doc, now: Tree): { base: Tree; ours: Tree } {
  const { doc, base, ours } = parse(record)
  return upgrade(SET_ASIDE_UPGRADES, {
    record,
    base: base ?? commonAncestor(doc, current),
    ours,
    current: now,
  })
}

function placeOf({ kind, field, patch, block }: Conflict): string {
  return kind === 'front'
    ? `front:${field}`
    : (patch.cell ?? blockIdOfNode(patch.to[0] ?? patch.from[0]) ?? block ?? '')
}

/** Compares by tokens, so that 30 is not part of 300. */
const delimited = (text: string): string => `\0${splitTokens(text).join('\0')}\0`

/** Whether the text has an insertion with more words around it, so that taking ours could only delete those. */
const isExtended = ({ kind, base, ours, theirs }: Conflict): boolean =>
  kind === 'text' &&
  ours.length > base.length &&
  ours.includes(base) &&
  delimited(theirs).includes(delimited(ours))

/** The edits of a record that the text does not have and that were not applied before. */
export function setAsideEdits(record: SetAsideRecord, current: Y.Doc): SetAsideEdit[] {
  const { reason, done } = record
  const now = readTree(current)
  const { base, ours } = versionsOf(record, current, now)
  // What a damaged copy lacks or has elsewhere is no edit.
  const isOurs = (edit: Conflict): boolean =>
    reason !== 'diverged' || (edit.ours !== '' && edit.kind !== 'position')
  const { doc, baseDoc } = parse(record)
  const check = reason === 'restored' ? undoesOthers(doc, current, ours, now) : undefined
  // After a restore, or when another tab has replaced the copy, the same words may have arrived by another route.
  const mayHaveArrived = reason === 'restored' || reason === 'conflict'
  return listChanges(base, ours, now, check, lastReading.get(current)?.())
    .filter((edit) => isOurs(edit) && !(mayHaveArrived && isExtended(edit)))
    .filter((edit) => baseDoc === null || !deletesUnrelated(edit, baseDoc, current))
    .map((edit) => {
      const { kind, field, block, before } = edit
      const place = placeOf(edit)
      return {
        ...edit,
        place,
        key: `${place} ${hashOf(JSON.stringify([kind, field, block, before, edit.ours]))}`,
      }
    })
    .filter(({ key, place }) => !done.includes(place) && !done.includes(key))
}

/** The places where the text has all of a record's edits, by whatever route, and that are not `done` yet. */
export function arrivedPlaces(
  record: SetAsideRecord,
  current: Y.Doc,
  left: readonly SetAsideEdit[],
): string[] {
  const [read, now] = [parse(record), readTree(current)]
  if (read.edits === undefined) {
    const { base, ours } = versionsOf(record, current, now)
    read.edits = listChanges(base, ours, base)
  }
  const open = new Set([...record.done, ...left.map(placeOf)])
  const unlisted = read.edits.filter((edit) => !open.has(placeOf(edit)))
  for (const edit of unlisted) if (edit.kind !== 'front' && !has(now, edit.patch)) open.add(placeOf(edit))
  return [...new Set(unlisted.map(placeOf))].filter((place) => !open.has(place))
}

const blocksOf = ({ from, to, cell }: StoredChange): string[] =>
  [...from, ...to].flatMap(idsOf).concat(cell ?? [])

const has = ({ body }: Tree, change: StoredChange): boolean =>
  applyChanges([change], body).outcome === 'unchanged'

/**
 * Merges what had never reached the server before it was restored. Returns the record's `mine` without the edits that
 * this wrote, which would otherwise be offered again once their words are changed. Those that clash stay in it.
 */
export function mergeUnsynced(synced: Uint8Array, { mine }: SetAsideRecord, current: Y.Doc): Uint8Array {
  const rest = docOf(synced, { gc: false })
  const own = docOf(mine)
  const [base, ours, before] = [readTree(rest), readTree(own), readTree(current)]
  const { tree, conflicts } = mergePlans(base, ours, before)
  keepingPositions(current, () => writeTree(current, tree))
  carryPositions(current, commentedText(own))

  const changes = changesBetween(base.body, ours.body)
  const clashing = new Set(conflicts.flatMap(({ patch, block }) => [block, ...blocksOf(patch)]))
  const mayClash = (change: StoredChange): boolean => blocksOf(change).some((id) => clashing.has(id))
  const unwritten = changes.filter(
    (change) => has(before, change) || (mayClash(change) && !has(tree, change)),
  )
  const fields = changedKeys(before.front, tree.front)
  const left = applyChanges(unwritten, base.body)
  if (!('body' in left) || (unwritten.length === changes.length && fields.length === 0)) return mine
  const front = { ...ours.front, ...Object.fromEntries(fields.map((key) => [key, base.front[key]])) }
  writeTree(rest, { front, body: left.body })
  return Y.encodeStateAsUpdate(rest)
}
