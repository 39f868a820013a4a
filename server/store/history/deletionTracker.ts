/**
 * Finds the deleted passages in the log (RULES W15). The log keeps every update, so nothing is stored for this, and
 * neither compaction nor the thinning of versions loses a passage.
 */
import type { UserId } from '#shared/plan/ids.ts'
import { typedNumber } from '#shared/plan/numbering/numbering.ts'
import { addTo } from '#shared/text/merge/node.ts'
import {
  type BlockEdit,
  blockEditsBetween,
  lostRanges,
  type EditedRange,
  replacedRange,
} from './blockEdits.ts'
import type { UpdateOrigin } from './blockLog.ts'
import type { LoggedBlock } from './blockStates.ts'

/** Fewer characters out of a longer block are a typing correction. */
const MIN_WORDS_LENGTH = 4
/** Backspace and Delete remove a character or a word at a time. Presses with shorter pauses are one deletion. */
const MAX_KEY_LENGTH = 12
const MAX_KEY_PAUSE_MS = 60_000
/** Words that their deleter writes anywhere within this time were moved. */
const MAX_PASTE_DELAY_MS = 600_000
/** What an input method shows until its words are chosen. */
const SPELLING = /^[a-z\p{Script=Bopomofo}][a-z\p{Script=Bopomofo}' ]*$/u

/** A range of the block at `index` of the text just before the update of `origin`. */
export type DeletedRange = EditedRange & {
  origin: UpdateOrigin
  index: number
  block: LoggedBlock
  isBack?: true
}

export const isWhole = ({ from, to, block }: DeletedRange): boolean => from === 0 && to === block.text.length

/** Without a typed number, which changes with the line's place. */
function bare(text: string): string {
  const trimmed = text.trim()
  return trimmed.slice(typedNumber(trimmed)?.text.length ?? 0).trim()
}

const isRenumbering = ({ before, after }: BlockEdit): boolean =>
  [before, after].every((block) => block !== undefined && typedNumber(block.text) !== null) &&
  bare(before?.text ?? '') === bare(after?.text ?? '')

/** An image counts as its hash. */
const contentOf = (block: LoggedBlock | undefined): string => block?.text || (block?.image ?? '')
const wordsOf = (cut: DeletedRange): string =>
  bare(isWhole(cut) ? contentOf(cut.block) : cut.block.text.slice(cut.from, cut.to))

function isPassage(cut: DeletedRange): boolean {
  if (cut.isBack || (!isWhole(cut) && cut.to - cut.from < MIN_WORDS_LENGTH)) return false
  const words = wordsOf(cut)
  return words.length >= MIN_WORDS_LENGTH || (isWhole(cut) && words !== '' && !SPELLING.test(words))
}

const count = (text: string, words: string): number =>
  text.includes(words) ? text.split(words).length - 1 : 0

/** The edited blocks' words before and after a step. A line that becomes a month's heading keeps its words. */
class Wording {
  private readonly before: string
  private readonly after: string

  constructor(edits: readonly BlockEdit[]) {
    const join = (side: 'before' | 'after'): string =>
      edits.map((edit) => `${edit[side]?.monthHeading ?? ''}\n${contentOf(edit[side])}`).join('\n')
    this.before = join('before')
    this.after = join('after')
  }

  /** How many more times the words stand there. */
  gain(words: string): number {
    return count(this.after, words) - count(this.before, words)
  }

  /** Whether the step only moved the words, as a split, a join or a drag does. */
  keeps(words: string): boolean {
    return this.after.includes(words) && this.gain(words) >= 0
  }
}

/** What each block has from its first new character on: a deletion across blocks moves the rest of the last one there. */
const movedTails = (edits: readonly BlockEdit[]): string[] =>
  edits.flatMap(({ before, after }) => {
    if (after === undefined) return []
    const { from, added } = replacedRange(before?.text ?? '', after.text)
    return added !== '' && after.text.length - from > 1 ? after.text.slice(from) : []
  })

/** Compares texts and not Yjs items, so a merge's repair, which rebuilds items, deletes nothing. */
export class DeletionTracker {
  private readonly cuts: DeletedRange[] = []
  /** Where cuts are looked up when words appear: by block, by their words, and each author's latest. */
  private readonly byBlock = new Map<string, DeletedRange[]>()
  private readonly byWords = new Map<string, DeletedRange[]>()
  private readonly clipboards = new Map<UserId, DeletedRange[]>()
  /** By block, the cut that further keys would extend. */
  private readonly runs = new Map<string, { cut: DeletedRange; at: number }>()

  /** A step that deletes is one update. */
  step(before: readonly LoggedBlock[], after: readonly LoggedBlock[], origin: UpdateOrigin): void {
    const edits = blockEditsBetween(before, after).filter((edit) => !isRenumbering(edit))
    const [only] = edits
    if (only === undefined || (edits.length === 1 && this.extendRun(only, origin))) return
    const wording = new Wording(edits)
    this.markReturned(edits, wording, origin)
    const tails = movedTails(edits)
    const cuts = edits
      .flatMap((edit) => this.cutsOf(edit, tails, origin))
      .filter((cut) => !isPassage(cut) || !wording.keeps(wordsOf(cut)))
    for (const cut of cuts) {
      this.cuts.push(cut)
      addTo(this.byBlock, cut.block.id, cut)
      if (isPassage(cut)) addTo(this.byWords, wordsOf(cut), cut)
    }
    if (cuts.some(isPassage)) this.clipboards.set(origin.author, cuts)
    for (const edit of edits) if (edit.before) this.runs.delete(edit.before.id)
    const [cut] = cuts
    if (cut && edits.length === 1 && only.after?.text.length === cut.block.text.length - (cut.to - cut.from))
      this.runs.set(cut.block.id, { cut, at: origin.at })
  }

  /** The passages that have not come back, oldest first. */
  result(): DeletedRange[] {
    return this.cuts.filter(isPassage)
  }

  private extendRun({ before, after }: BlockEdit, { author, at }: UpdateOrigin): boolean {
    const run = before && this.runs.get(before.id)
    if (before === undefined || run?.cut.origin.author !== author) return false
    const text = after?.text ?? ''
    const length = before.text.length - text.length
    // Removing a block that still has words is a deletion of its own, of the block as it then stands.
    const most = after === undefined ? 1 : MAX_KEY_LENGTH
    if (length < 1 || length > most || Math.abs(at - run.at) > MAX_KEY_PAUSE_MS) return false
    const { cut } = run
    const { from, to, added } = replacedRange(cut.block.text, text)
    if (added !== '') return false
    Object.assign(cut, { from, to })
    run.at = at
    if (isPassage(cut)) addTo(this.byWords, wordsOf(cut), cut)
    return true
  }

  private cutsOf(
    { index, before: block, after }: BlockEdit,
    tails: readonly string[],
    origin: UpdateOrigin,
  ): DeletedRange[] {
    if (block === undefined) return []
    const { text } = block
    const ranges = after === undefined ? [{ from: 0, to: text.length }] : lostRanges(text, after.text)
    const isChosen = after !== undefined && /\P{ASCII}/u.test(replacedRange(text, after.text).added)
    return ranges.flatMap(({ from, to }) => {
      const words = text.slice(from, to)
      if (isChosen && SPELLING.test(words)) return []
      const moved = tails.find(
        (tail) => to === text.length && words.endsWith(tail) && !after?.text.endsWith(tail),
      )
      return { origin, index, block, from, to: to - (moved?.length ?? 0) }
    })
  }

  /** Words are back after a paste, an undo or a restore. Each copy that appears answers the latest cut of them. */
  private markReturned(edits: readonly BlockEdit[], wording: Wording, { author, at }: UpdateOrigin): void {
    const candidates = new Set(
      this.clipboards.get(author)?.filter(({ origin }) => Math.abs(at - origin.at) <= MAX_PASTE_DELAY_MS),
    )
    const own = new Set<DeletedRange>()
    for (const { before, after } of edits) {
      if (after === undefined) continue
      for (const cut of this.byBlock.get(after.id) ?? []) own.add(cut)
      if (bare(contentOf(before)) !== '') continue
      for (const cut of this.byWords.get(bare(contentOf(after))) ?? []) candidates.add(cut)
    }
    const gains = new Map<string, number>()
    const latestFirst = (cuts: Set<DeletedRange>): DeletedRange[] =>
      [...cuts].filter(isPassage).toSorted((a, b) => b.origin.seq - a.origin.seq)
    for (const cut of new Set([...latestFirst(own), ...latestFirst(candidates)])) {
      const words = wordsOf(cut)
      const gain = gains.get(words) ?? wording.gain(words)
      if (gain > 0) cut.isBack = true
      gains.set(words, gain - 1)
    }
  }
}
