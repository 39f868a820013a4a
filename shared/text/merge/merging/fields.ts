/**
 * Labelled fields (shared/plan/fields/fields.ts) merge by name and scope. All three versions of a block get the merged fields first, so
 * the text merge sees only what happened to the sentence.
 */
import { fieldEdit, type FieldId, fieldInsertion, fieldKey } from '#shared/plan/fields/fieldEdits.ts'
import { FIELD_NAMES, fieldsIn, tailsIn, withoutLabelled } from '#shared/plan/fields/fields.ts'
import { pushAll } from '../arrays.ts'
import { type Conflict, CONTEXT_LENGTH, createConflict, type MergeLog } from './conflict.ts'
import { idsOf, mapVersions, type Node, ownText, SIDES, type Versions } from '../node.ts'
import { spliceText } from '../splice.ts'

type Body = readonly Node[]
/** A field as one version has it. The value is '' if there is none. */
type Field = { label: string; value: string; items: readonly number[] }
type Contest = { id: string; field: FieldId; fields: Versions<Field>; clause: string }

function fieldOf(node: Node, id: FieldId): Field {
  const text = ownText(node)
  const {
    start = 0,
    from = 0,
    to = 0,
  } = fieldsIn(text).find((field) => fieldKey(field) === fieldKey(id)) ?? {}
  const items = node.source?.text.slice(from, to) ?? []
  return { label: text.slice(start, from), value: text.slice(from, to), items }
}

function withField(node: Node, id: FieldId, { label, value, items }: Field, clause: string): Node {
  if (fieldOf(node, id).value === value) return node
  const { name, scope } = id
  const text = ownText(node)
  const at = clause !== '' && fieldsIn(text).length === 0 ? text.indexOf(clause) : -1
  const edit =
    at < 0
      ? fieldEdit(text, name, label, value, scope)
      : fieldInsertion([], at + clause.length, { name, label, value })
  const ids = [...Array<number>(edit.text.lastIndexOf(value)).fill(NaN), ...items]
  return spliceText(node, [{ ...edit, items: ids }])
}

const idOf = (node: Node): string => (node.runs.length > 0 && idsOf(node)[0]) || ''

const keysOf = (node: Node): string[] => fieldsIn(ownText(node)).map(fieldKey)

/** The fields that any version has, each once and in a tail's order. */
function fieldsOfAll(nodes: Versions<Node>): FieldId[] {
  const all = Object.values(nodes).flatMap((node) => fieldsIn(ownText(node)))
  return [...new Map(all.map((field) => [fieldKey(field), field])).values()].toSorted(
    (a, b) => FIELD_NAMES.indexOf(a.name) - FIELD_NAMES.indexOf(b.name),
  )
}

/** Whether a field that one version of a block lacks is in a neighbour, after a split or a join. */
function isInNeighbour(node: Node, body: Body, other: Node, otherBody: Body): boolean {
  const at = body.indexOf(node)
  const added = [body[at - 1], body[at + 1]].filter(
    (one) => one && !otherBody.some((old) => idOf(old) === idOf(one)),
  )
  return fieldsIn(ownText(other)).some(
    (field) =>
      !keysOf(node).includes(fieldKey(field)) &&
      added.some((one) => one && ownText(one).includes(fieldOf(other, field).value)),
  )
}

/**
 * The clause that a new tail follows, or '' for the text's end. Null unless the fields of all versions belong to one
 * entry: in a paragraph of several, a field that was merged by name could land in another's tail.
 */
function clauseOfTail(nodes: Versions<Node>): string | null {
  const texts = Object.values(nodes).map(ownText)
  const tails = texts.flatMap((text) => tailsIn(text).map((tail) => ({ text, ...tail })))
  if (tails.every(({ text, end }) => !/[\p{L}\p{N}]/u.test(withoutLabelled(text.slice(end))))) return ''
  if (texts.some((text) => tailsIn(text).length > 1)) return null
  const [clause = '', other] = new Set(
    tails.map(({ text, start }) =>
      text
        .slice(0, start)
        .split(/[。；;，,]/u)
        .at(-1),
    ),
  )
  const isInEach = other === undefined && texts.every((text) => text.split(clause).length === 2)
  return isInEach || tails.length === texts.length ? clause : null
}

function areComparable(nodes: Versions<Node>, bodies: Versions<Body>): boolean {
  const keys = Object.values(nodes).map(keysOf)
  return (
    keys.every((list) => new Set(list).size === list.length) &&
    !SIDES.some(
      (side) =>
        isInNeighbour(nodes[side], bodies[side], nodes.base, bodies.base) ||
        isInNeighbour(nodes.base, bodies.base, nodes[side], bodies[side]),
    )
  )
}

function conflictOf({ id, field, fields, clause }: Contest, body: Body): Conflict {
  const node = body.find((one) => idOf(one) === id)
  const text = node ? ownText(node) : ''
  const { from, to } = fieldEdit(text, field.name, '', ' ', field.scope)
  const details = {
    ...mapVersions(fields, ({ value }) => value),
    before: text.slice(Math.max(0, from - CONTEXT_LENGTH), from),
    after: text.slice(to, to + CONTEXT_LENGTH),
  }
  return createConflict(
    { kind: 'text', ...details },
    node && [node],
    node && [withField(node, field, fields.ours, clause)],
  )
}

/** Gives blocks that both sides edited the same fields in every version, and then runs `merge`. */
export function mergeFields(
  bodies: Versions<Body>,
  report: MergeLog,
  merge: (bodies: Versions<Body>) => Body,
): Body {
  const byId = mapVersions(bodies, (body) => new Map(body.map((node) => [idOf(node), node])))
  const rebased = mapVersions(bodies, () => new Map<Node, Node>())
  const contests: Contest[] = []
  for (const [id, base] of byId.base) {
    const [ours, theirs] = [byId.ours.get(id), byId.theirs.get(id)]
    if (id === '' || !ours || !theirs || [ours, theirs].map(ownText).includes(ownText(base))) continue
    const nodes = { base, ours, theirs }
    const clause = clauseOfTail(nodes)
    if (clause === null || !areComparable(nodes, bodies)) continue
    let next = nodes
    for (const field of fieldsOfAll(nodes)) {
      const fields = mapVersions(nodes, (node) => fieldOf(node, field))
      const values = mapVersions(fields, ({ value }) => value)
      const differs = values.ours !== values.base && values.ours !== values.theirs
      const isContested = differs && values.theirs !== values.base
      if (isContested) contests.push({ id, field, fields, clause })
      next = mapVersions(next, (node) =>
        withField(node, field, fields[differs && !isContested ? 'ours' : 'theirs'], clause),
      )
    }
    for (const version of ['base', ...SIDES] as const) rebased[version].set(nodes[version], next[version])
  }
  const rebase = (version: keyof typeof bodies): Body =>
    bodies[version].map((node) => rebased[version].get(node) ?? node)
  const body = merge({ base: rebase('base'), ours: rebase('ours'), theirs: rebase('theirs') })
  pushAll(
    report.conflicts,
    contests.map((contest) => conflictOf(contest, body)),
  )
  return body
}
