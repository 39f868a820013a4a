/** Checks a program's operations against a text, and writes all of them or none. */
import type { BlockId } from '#shared/plan/ids.ts'
import type { Sum } from '#shared/plan/plan.ts'
import { FIELDS_OF, overlap } from '#shared/reading/reader/entries.ts'
import { textOffsets } from '#shared/reading/reader/lines.ts'
import { parseMoney } from '#shared/reading/reader/values.ts'
import type { Change, Text } from '../change/change.ts'
import { sumsOfBlock } from '../costs/sums.ts'
import { entryIn } from '../fields/entry.ts'
import { type ChangedWords, rewriteEntry } from '../fields/rewrite.ts'
import { affectingNeighbours } from './neighbours.ts'
import type { EntryRef, Operation, BlockSpan, OperationRefusal, RowRef, SumRef } from '../operations.ts'
import type { OperationRequest, RequestedRow, RequestedWords } from './operationSchema.ts'
import type { ReadText } from '../change/workingCopy.ts'
import { readText, write } from '../write.ts'

export { MAX_OPERATIONS, OperationRequest } from './operationSchema.ts'

/** Why the operation at `index` is wrong. `reason` is in English, and quotes nothing of the request or the text. */
export type OperationFault = { index: number; reason: string }

const REASONS: Record<OperationRefusal, string> = {
  gone: 'The text has no such row or sum, or another operation of the list removes it',
  needsWhat: 'The row would have no words: `what` must not be empty',
  losesRow: 'With these words, the text would no longer give the row',
  needsAmount: 'A cost and the total budget need a sum of money',
  noSuchField: 'A cost has only `what` and `budget`',
  fixedOrder: 'The text cannot hold this order: the rows differ in kind, month or section, or are prose',
  notSuggestible: 'A suggestion can change only words, and this needs a member’s decision on the screen',
}

class WrongOperation extends Error {}

/** Turns the references of a request into the writer's. Each method throws WrongOperation. */
class Resolver {
  private readonly text: ReadText
  private readonly newId: () => BlockId
  private readonly offsets: ReturnType<typeof textOffsets>
  private readonly counts: Record<RequestedRow['kind'], Map<BlockId, unknown[]>>
  private readonly addedIds = new Set<BlockId>()

  constructor(text: ReadText, newId: () => BlockId) {
    const { goals, monthly, costs = [] } = text.plan
    this.text = text
    this.newId = newId
    this.offsets = textOffsets(text.front, text.blocks)
    this.counts = { goal: byBlock(goals), monthlyItem: byBlock(monthly), cost: byBlock(costs) }
  }

  operation(request: OperationRequest): Operation {
    switch (request.type) {
      case 'set': {
        const entry = this.entry(request.entry)
        return { ...request, entry, changes: changesFor(entry.kind, request.changes) }
      }
      case 'add':
        if (request.near !== undefined) this.requireBlock(request.near)
        return {
          ...request,
          id: this.unusedId(request.id),
          changes: changesFor(request.kind, request.changes),
          addsUp: true,
        }
      case 'delete':
      case 'drop':
        return { ...request, entry: this.entry(request.entry) }
      case 'move': {
        const entry = this.entry(request.entry)
        if (entry.kind !== 'monthlyItem')
          throw new WrongOperation('Only an item has months: set a goal’s `due`')
        return { ...request, entry }
      }
      case 'reorder':
        return { ...request, entry: this.row(request.entry), other: this.row(request.other) }
      case 'kind':
        return { ...request, of: 'quote' in request.of ? this.passage(request.of) : this.row(request.of) }
      case 'plain':
        return { ...request, of: this.passage(request.of) }
      case 'sum':
        return { ...request, sum: this.sum(request.sum) }
      case 'sectionSums':
        if (!this.text.plan.sections.some(({ block }) => block === request.heading))
          throw new WrongOperation('`heading` is not the block of a section')
        return { ...request, counted: request.counted.map((one) => this.sum(one)) }
      case 'figure':
        return { ...request, sum: this.figure(request.of) }
      case 'budget':
        return { ...request, addsUp: true }
      case 'costsInclude':
        return request
    }
  }

  /** The typed plan counts `start` from the top of the text, and the writer from the start of the block. */
  private sum({ block, start }: SumRef): SumRef {
    return { block, start: start - this.requireBlock(block).text }
  }

  private figure(words: RequestedWords): Sum {
    const { block, ...span } = this.passage(words)
    if (sumsOfBlock(this.text, block).some((one) => overlap(one.words, span)))
      throw new WrongOperation('These words have a sum of the typed plan already: use `sum`')
    const quote = words.quote.trim()
    const amount = parseMoney(quote, this.text.text.conventions.currency)
    if (amount === null) throw new WrongOperation('`quote` is no figure')
    return { block, start: span.start, quote, title: '', amount }
  }

  private requireBlock(id: BlockId): { text: number } {
    const offset = this.offsets.get(id)
    if (offset === undefined) throw new WrongOperation('The text has no block with this id')
    return offset
  }

  private unusedId(id = this.newId()): BlockId {
    if (this.offsets.has(id) || this.addedIds.has(id)) throw new WrongOperation('`id` is already in use')
    this.addedIds.add(id)
    return id
  }

  private entry(ref: RequestedRow | RequestedWords): RowRef {
    return 'quote' in ref ? this.prose(ref) : this.row(ref)
  }

  private row({ block, kind, index }: RequestedRow): RowRef {
    this.requireBlock(block)
    const count = this.counts[kind].get(block)?.length ?? 0
    if (index === undefined && count > 1)
      throw new WrongOperation(`The block has ${count} rows of this kind, so \`index\` is needed`)
    const row = { block, kind, index: index ?? 0 }
    // An empty goal or item block has a row on the screen, and none in the typed plan.
    if (row.index >= count && (kind === 'cost' || entryIn(this.text, { ...row, kind }) === null))
      throw new WrongOperation(`The block has ${count} rows of this kind`)
    return row
  }

  private prose(words: RequestedWords): EntryRef {
    const { block } = words
    this.requireBlock(block)
    const source = this.text.sourceOf(block)
    const span = spanOf(source?.block.text ?? '', words.quote)
    const isListed = this.text.plan.monthly.some(
      (item) => item.block === block && item.start < span.end && span.start < item.start + item.quote.length,
    )
    if (isListed) throw new WrongOperation('These words are an item already: name it by `block` and `kind`')
    return { block, kind: 'monthlyItem', index: 0, span }
  }

  private passage({ block, quote }: RequestedWords): BlockSpan {
    this.requireBlock(block)
    return { block, ...spanOf(this.text.blocks.find(({ id }) => id === block)?.text ?? '', quote) }
  }
}

const byBlock = (rows: readonly { block: BlockId }[]): Map<BlockId, unknown[]> =>
  Map.groupBy(rows, ({ block }) => block)

function spanOf(text: string, quote: string): { start: number; end: number } {
  const start = text.indexOf(quote)
  if (start < 0) throw new WrongOperation('The block does not have the words of `quote`')
  if (text.includes(quote, start + 1))
    throw new WrongOperation('The block has `quote` twice: quote more words')
  // Spaces at the quote's ends only help to find it. Deleting them too would join its neighbours.
  const words = quote.trim() || quote
  const from = start + quote.indexOf(words)
  return { start: from, end: from + words.length }
}

/** The writer skips a field that the kind lacks, and a program must hear of that. */
function changesFor(kind: RequestedRow['kind'], changes: ChangedWords): ChangedWords {
  const known: readonly string[] = ['what', ...(kind === 'cost' ? ['budget'] : FIELDS_OF[kind])]
  const other = Object.keys(changes).find((name) => !known.includes(name))
  if (other === 'target')
    throw new WrongOperation('Only a goal has a `target`, and `set` makes no goal: `add` one')
  if (other !== undefined) throw new WrongOperation(`A ${kind} has no \`${other}\`, only ${known.join(', ')}`)
  return changes
}

/** Only a mark keeps a row of prose under a name that the rules do not read as one, and a suggestion carries no marks. */
function losesRowInWords(text: ReadText, operation: Operation): boolean {
  if (operation.type !== 'set' || operation.entry.kind === 'cost' || operation.entry.span) return false
  const { what } = operation.changes
  const entry = what === undefined ? null : entryIn(text, operation.entry)
  return entry !== null && rewriteEntry(entry, { what }, text.plan.lang).entry.span !== undefined
}

/** The change that does all the operations, or else the wrong ones, in their order. `isWordsOnly` is for suggestions. */
export function writeRequests(
  text: Text,
  requests: readonly OperationRequest[],
  newId: () => BlockId,
  { isWordsOnly = false } = {},
): { change: Change } | { faults: OperationFault[] } {
  const read = { ...readText(text), isWordsOnly }
  const resolver = new Resolver(read, newId)
  const faults: OperationFault[] = []
  const operations = requests.flatMap((request, index) => {
    try {
      return resolver.operation(request)
    } catch (cause) {
      if (!(cause instanceof WrongOperation)) throw cause
      faults.push({ index, reason: cause.message })
      return []
    }
  })
  if (faults.length > 0) return { faults }
  const { change, refused } = write(read, operations, newId)
  for (const [index, operation] of operations.entries())
    if (isWordsOnly && losesRowInWords(read, operation)) refused.set(index, 'notSuggestible')
  if (refused.size === 0) {
    const affecting = affectingNeighbours(read, operations, change)
    return affecting.length > 0 ? { faults: affecting } : { change }
  }
  return {
    faults: [...refused].sort(([a], [b]) => a - b).map(([index, code]) => ({ index, reason: REASONS[code] })),
  }
}
