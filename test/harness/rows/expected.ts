/** The rows that two members' edits should give, worked out from those edits and from what each of them saw. */
import {
  comesBefore,
  type Edit,
  FIELDS_OF_ONE_KIND,
  fieldsOf,
  isRestOf,
  makesEntry,
  type Version,
} from './member.ts'
import { type Field, FIELDS, type Row, type View } from './view.ts'

type Values = Partial<Record<Field, string | undefined>>

/** `field` is null for a deletion against an edit. */
export type Clash = { id: string; field: Field | null }

export type Expected = {
  /** Each row's values if every conflict is left as it is, and if each is settled by Use mine. Null: no row. */
  theirs: Map<string, Values | null>
  ours: Map<string, Values | null>
  clashes: Clash[]
  /** Rows about which a question is fair but not required, such as one that was moved and deleted. */
  doubts: Set<string>
  /** Rows for which the promises allow more than one result. */
  unjudged: Set<string>
  /** Pairs of rows whose order one member set. */
  order: [first: string, second: string][]
  /** Values that the text must keep although their row no longer shows them, as when it was dropped. */
  unseen: string[]
  /** Clauses that a member deleted. */
  cut: string[]
  /** The blocks that have a conflict between two decisions about a sum. */
  askedSums: ReadonlySet<string | null>
}

const editsOf = ({ edits }: Version, id: string): Edit[] => edits.filter((edit) => edit.id === id)

/** The fields to which a member's edits gave a new value. */
function changesOf(side: Version, id: string, old: Row): Values {
  const now: Values = side.view.get(id)?.values ?? {}
  const fields = editsOf(side, id).flatMap(fieldsOf)
  return Object.fromEntries(
    fields.flatMap((field) =>
      now[field] === undefined || now[field] === old.values[field] ? [] : [[field, now[field]]],
    ),
  )
}

const isEntry = (kind: string | undefined): boolean => kind === 'goal' || kind === 'monthlyItem'

/** A dropped task and a dismissed sum are one decision: the words stay, and do not count. */
const asDecision = (kind: string | undefined): string | undefined => (kind === 'dismissed' ? 'dropped' : kind)

/** The changes of a member to a row that both kept, with those that her own table does not show as changes. */
function keptChangesOf(side: Version, other: Version, id: string, old: Row, isAsked: boolean): Values {
  const [changes, edits] = [changesOf(side, id, old), editsOf(side, id)]
  const [kind, otherKind] = [side, other].map(({ view }) => view.get(id)?.values.kind)
  const budget = edits.findLast((edit) => edit.type === 'set' && edit.field === 'budget')
  // A dropped row shows no budget, but still has the one that she gave it, unless that went with her deleting the row.
  if (
    kind === 'dropped' &&
    !edits.some(({ type }) => type === 'delete') &&
    budget?.type === 'set' &&
    budget.value !== ''
  )
    if (!moves(other, id, ['budget'])) changes.budget = budget.value
  const counts = edits.some(({ type }) => type === 'count') && !edits.some(({ type }) => type === 'dismiss')
  // Counting a cost again only undoes her own dropping. A question about that is fair, and each choice must then hold.
  if (counts && kind === 'cost' && otherKind === 'dismissed' && isAsked) changes.kind = 'cost'
  // The counted sum of a dropped row is a cost.
  if (counts && changes.counted === 'yes' && otherKind === 'dropped') changes.kind = 'cost'
  // The other member counted the sum too, and went on to make a goal or a task of it.
  const wentOn = editsOf(other, id).some(makesEntry) && isEntry(otherKind)
  if (!old.ref && kind === 'cost' && wentOn) delete changes.kind
  // The other member gave the row the same kind, and went on to drop it or to make it a cost.
  const [made, last] = editsOf(other, id)
    .filter((edit) => fieldsOf(edit).includes('kind'))
    .slice(-2)
  const isSameKind = last && made?.type === edits.findLast(makesEntry)?.type
  if (isSameKind && isEntry(kind) && !isEntry(otherKind)) delete changes.kind
  return changes
}

const isDecision = (field: string): boolean => field === 'kind' || field === 'counted'
const reorders = (side: Version, id: string): boolean =>
  editsOf(side, id).some(({ type }) => type === 'reorder')

const types = (side: Version, id: string): boolean => editsOf(side, id).some(({ typed }) => typed)

function addDeleted(expected: Expected, id: string, old: Row, ours: Version, theirs: Version): void {
  const keeper = [ours, theirs].find(({ view }) => view.has(id))
  const changed = keeper ? Object.keys(changesOf(keeper, id, old)) : []
  const isClash = changed.some((field) => !isDecision(field))
  if (isClash) expected.clashes.push({ id, field: null })
  else if (keeper && editsOf(keeper, id).length > 0) {
    expected.doubts.add(id)
    if (changed.length > 0) expected.unjudged.add(id)
  }
  // The table deletes a row's later clauses too, which typing may have left.
  if (!keeper && [ours, theirs].some((side) => types(side, id))) expected.doubts.add(id)
  expected.theirs.set(id, (isClash && theirs.view.get(id)?.values) || null)
  expected.ours.set(id, (isClash && ours.view.get(id)?.values) || null)
}

/** The `changes` of one member to fields that `side` no longer sees. She may have set them before that. */
function addUnseen(expected: Expected, id: string, side: Version, other: Version, changes: Values): void {
  const own = editsOf(side, id).flatMap(fieldsOf)
  for (const field of new Set(editsOf(other, id).flatMap(fieldsOf))) {
    const value = changes[field]
    if (side.view.get(id)?.values[field] !== undefined || field === 'counted') continue
    if (own.includes(field)) expected.doubts.add(expected.doubts.has(id) ? `${id}: ${field}` : id)
    else if (value && (field === 'owners' || field === 'budget')) expected.unseen.push(value)
  }
}

function addKept(expected: Expected, id: string, old: Row, ours: Version, theirs: Version): void {
  const isAsked = expected.askedSums.has(old.ref?.block ?? '')
  const [mine, other] = [
    keptChangesOf(ours, theirs, id, old, isAsked),
    keptChangesOf(theirs, ours, id, old, isAsked),
  ]
  const differ = FIELDS.filter(
    (field) => field in mine && field in other && asDecision(mine[field]) !== asDecision(other[field]),
  )
  // Whether a budget counts goes with the budget that is chosen.
  if (differ.includes('budget')) {
    mine.counted = ours.view.get(id)?.values.counted ?? ''
    other.counted = theirs.view.get(id)?.values.counted ?? ''
  }
  const decides = (side: Version): boolean =>
    editsOf(side, id).some(({ type }) => type === 'count' || type === 'dismiss' || type === 'makeCost')
  // A decision about a sum has nothing to follow once the other member has cleared that sum.
  const clears = (side: Version, changes: Values): boolean =>
    changes.budget === '' ||
    (side.view.get(id)?.values.kind === 'dropped' &&
      editsOf(side, id).some((edit) => edit.type === 'set' && edit.field === 'budget' && edit.words === ''))
  const isSumGone = (decides(ours) && clears(theirs, other)) || (decides(theirs) && clears(ours, mine))
  // Typing a budget counts it, which may go against the other member's decision.
  const isRecounted =
    differ.includes('counted') && !differ.includes('budget') && !(decides(ours) && decides(theirs))
  // A row that had no sum when it was dropped is no task for either member, and the other one counts its new sum.
  const isDroppedBare = (side: Version): boolean =>
    side.view.get(id)?.values.kind === 'dropped' && old.values.budget === '' && !moves(side, id, ['budget'])
  if (isSumGone || isRecounted || (differ.includes('kind') && [ours, theirs].some(isDroppedBare)))
    for (const set of [expected.doubts, expected.unjudged]) set.add(id)
  else
    for (const field of differ)
      if (field !== 'counted' || !differ.includes('budget')) expected.clashes.push({ id, field })
  // A member may have typed the value that a field had, in other words.
  const isTypedByBoth = (field: Field): boolean => [ours, theirs].every((side) => moves(side, id, [field]))
  if (FIELDS.some((field) => isTypedByBoth(field) && field in mine !== field in other))
    expected.doubts.add(id)
  addUnseen(expected, id, ours, theirs, other)
  addUnseen(expected, id, theirs, ours, mine)
  if (reorders(ours, id) && (reorders(theirs, id) || 'time' in other)) expected.doubts.add(id)
  if (reorders(theirs, id) && 'time' in mine) expected.doubts.add(id)

  const titles = [ours, theirs].flatMap(({ view }) => view.get(id)?.values.title ?? [])
  const [title = old.values.title, second = title] = titles.filter((one) => one !== old.values.title)
  // A neighbour's rename can move a row's time into its title, while the other member replaces that time.
  const { time = '' } = old.values
  const gainsOldTime =
    title.includes(time) && !old.values.title.includes(time) && 'time' in { ...mine, ...other }
  const isTitleKnown = title === second && !gainsOldTime && !('kind' in mine) && !('kind' in other)
  const { title: _, ...kept } = old.values
  expected.theirs.set(id, { ...kept, ...mine, ...other, ...(isTitleKnown && { title }) })
  expected.ours.set(id, { ...kept, ...other, ...mine, ...(isTitleKnown && { title }) })
}

const moves = (version: Version, id: string, fields: readonly Field[]): boolean =>
  editsOf(version, id).some((edit) => fieldsOf(edit).some((field) => fields.includes(field)))

const listOf = ({ view }: Version, one: string): string =>
  `${view.get(one)?.values.kind} ${view.get(one)?.months?.join()}`

/** Whether a new row's neighbours changed places in `other`. Its text cannot show to which of them the row was moved. */
function isTorn(id: string, side: Version, other: Version): boolean {
  if (!editsOf(side, id).some(({ type }) => type === 'add')) return false
  const ids = [...side.view.keys()].filter((one) => one === id || listOf(other, one) === listOf(side, id))
  const [above, below] = [ids[ids.indexOf(id) - 1], ids[ids.indexOf(id) + 1]]
  return above !== undefined && below !== undefined && comesBefore(other.view, below, above)
}

/**
 * The order of two rows is known if one member set it, and the other moved neither. An order that she only put back
 * leaves no trace in her text, so the other's moves may reverse it.
 */
function ordersOf(base: View, side: Version, other: Version): Expected['order'] {
  return side.edits.flatMap((edit): Expected['order'] => {
    if (edit.type !== 'reorder') return []
    const pair: [string, string] = [edit.id, edit.other]
    const isOpen = pair.some(
      (id) =>
        !side.view.has(id) ||
        reorders(other, id) ||
        isTorn(id, side, other) ||
        [side, other].some((one) => moves(one, id, ['time', 'kind'])),
    )
    const isPutBack =
      pair.every((id) => base.has(id)) &&
      comesBefore(base, ...pair) === comesBefore(side.view, ...pair) &&
      other.edits.some(({ type }) => type === 'reorder')
    return isOpen || isPutBack ? [] : [comesBefore(side.view, ...pair) ? pair : [edit.other, edit.id]]
  })
}

/** A title that nobody renamed may have the words of a contested value, or of a contested goal in its sentence. */
function forgetContestedTitles(expected: Expected, base: View, sides: readonly Version[]): void {
  const blocks = new Set(expected.clashes.map(({ id }) => base.get(id)?.ref?.block))
  for (const [id, { ref, sum, values }] of base) {
    const block = (ref ?? sum)?.block
    const titles = sides.flatMap(({ view }) => view.get(id)?.values.title ?? [])
    const isSideEffect =
      titles.some((title) => title !== values.title) && !sides.some((side) => moves(side, id, ['name']))
    if (!block || !blocks.has(block) || !isSideEffect || titles.length < 2) continue
    for (const rows of [expected.theirs, expected.ours]) delete rows.get(id)?.title
  }
}

const hasWords = ({ text }: Pick<Version, 'text'>, words: string): boolean =>
  text.blocks.some((block) => block.text.includes(words))

/** A question is fair if `side` made a goal or a task of a row that `other` edited. A field of the old kind stays as words. */
function addNewKinds(expected: Expected, side: Version, other: Version): void {
  for (const { id } of side.edits.filter(makesEntry)) {
    if (editsOf(other, id).length > 0) expected.doubts.add(id)
    const isContested = !side.view.has(id) || expected.clashes.some((clash) => clash.id === id)
    for (const field of FIELDS_OF_ONE_KIND) {
      const edit = editsOf(other, id).findLast((one) => fieldsOf(one).includes(field))
      const value = edit ? undefined : side.view.get(id)?.values[field]
      for (const values of [expected.theirs.get(id), expected.ours.get(id)])
        if (values) values[field] = moves(other, id, ['kind']) || types(other, id) ? undefined : value
      if (edit?.type === 'set' && !isContested && hasWords(other, edit.words))
        expected.unseen.push(edit.words)
    }
  }
}

/** Typed words stay, and deleted ones stay away. A question is fair if `other` typed there too, or rewrote the row. */
function addTyping(expected: Expected, side: Version, other: Version): void {
  for (const edit of side.edits) {
    if (edit.type !== 'addWords' && edit.type !== 'cutWords') continue
    const { id, type, words } = edit
    const isRewritten = editsOf(other, id).some((one) => one.type === 'rename' || one.type === 'delete')
    if (isRewritten || types(other, id)) expected.doubts.add(id)
    if (isRewritten) for (const rows of [expected.theirs, expected.ours]) delete rows.get(id)?.title
    if (isRewritten || expected.clashes.some((clash) => clash.id === id)) continue
    if (type === 'addWords' && hasWords(side, words)) expected.unseen.push(words)
    if (type === 'cutWords' && !hasWords(side, words)) expected.cut.push(words)
  }
}

/** The rest of a deleted row's sentence is a row only while that row is gone, and its words are not. */
function addNew(expected: Expected, base: View, side: Version, other: Version): void {
  for (const [id, row] of side.view) {
    if (base.has(id)) continue
    const [deleted] = [...base].find(([one, old]) => !side.view.has(one) && isRestOf(row, old)) ?? []
    for (const rows of [expected.theirs, expected.ours])
      rows.set(id, deleted && rows.get(deleted) ? null : row.values)
    if (deleted && (expected.doubts.has(deleted) || !hasWords(other, row.values.title)))
      expected.unjudged.add(id)
  }
}

export function expectedOf(
  base: View,
  ours: Version,
  theirs: Version,
  askedSums: Expected['askedSums'] = new Set(),
): Expected {
  const expected: Expected = {
    askedSums,
    theirs: new Map(),
    ours: new Map(),
    clashes: [],
    doubts: new Set(),
    unjudged: new Set(),
    unseen: [],
    cut: [],
    order: [...ordersOf(base, ours, theirs), ...ordersOf(base, theirs, ours)],
  }
  for (const [id, old] of base)
    (ours.view.has(id) && theirs.view.has(id) ? addKept : addDeleted)(expected, id, old, ours, theirs)
  for (const [side, other] of [
    [ours, theirs],
    [theirs, ours],
  ] as const) {
    addNewKinds(expected, side, other)
    addTyping(expected, side, other)
    addNew(expected, base, side, other)
  }
  forgetContestedTitles(expected, base, [ours, theirs])
  return expected
}

const MONTHS = 'Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec'
const FIGURES = new RegExp(
  String.raw`(?:the )?(?:\d+(?:st|nd|rd|th)? )?(?:${MONTHS})[a-z]*|\d+|(?<=由)\p{L}+?(?=负责)`,
  'gu',
)

/** A dropped row's title is all of its words, and the writer chooses their label and their stop. */
const FRAME = /(?:预算|经费)：|[；。]$/gu

/** Where a view is not as expected: a description for each row and field. */
export function differences(
  expected: Expected,
  side: 'ours' | 'theirs',
  { view, text }: Version,
): Map<string, string> {
  const found = new Map<string, string>()
  for (const id of new Set([...expected[side].keys(), ...view.keys()])) {
    const [wanted, actual] = [expected[side].get(id), view.get(id)?.values]
    if (expected.unjudged.has(id) || (!wanted && !actual)) continue
    if (!actual) found.set(id, `${id} is lost`)
    else if (!wanted) found.set(id, `${id} is ${wanted === null ? 'brought back' : 'a row too many'}`)
    else
      for (const field of FIELDS) {
        const [want, is] = [wanted[field], actual[field]]
        // A date, a figure or an owner in the title may stand there or in a label, and is compared as its own field.
        const shown = (words: string): string | undefined =>
          field === 'title' ? words.replace(FIGURES, '').replace(FRAME, '') : asDecision(words)
        if (want !== undefined && is !== undefined && shown(want) !== shown(is))
          found.set(`${id}: ${field}`, `${id}: ${field} is “${is}”, not “${want}”`)
      }
  }
  for (const [first, second] of expected.order)
    if (view.has(first) && view.has(second) && !comesBefore(view, first, second))
      found.set(`${first}: order`, `${first} is no longer before ${second}`)
  for (const words of expected.unseen)
    if (!hasWords({ text }, words)) found.set(words, `${words} is not in the text`)
  for (const words of expected.cut)
    if (hasWords({ text }, words)) found.set(words, `${words} is back in the text`)
  return found
}
