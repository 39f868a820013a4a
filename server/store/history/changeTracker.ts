import { ownShape } from '#shared/plan/difference.ts'
import type { UserId } from '#shared/plan/ids.ts'
import { type Piece, tokenDifference } from '#shared/plan/wordDifference.ts'
import type { ChangeAuthors, TracedChange } from '#shared/wire/history.ts'
import { type BlockState, hasMoved, type Placed, placedIn, type Sighting } from './blockStates.ts'

/** Null stands for a part of the change that no replayed update made. */
export type Blame = Record<keyof ChangeAuthors, (UserId | null)[]>

/** For each UTF-16 unit of `reference`, whether `text` has it. */
const presentIn = (text: string, reference: string): boolean[] =>
  tokenDifference(reference, text).flatMap((piece) =>
    piece.kind === 'added' ? [] : Array.from({ length: piece.text.length }, () => piece.kind === 'same'),
  )

const textOf = (pieces: readonly Piece[], kind: Piece['kind']): string =>
  pieces.map((piece) => (piece.kind === kind ? piece.text : '')).join('')

/** Who last removed, or last added, each character of a fixed text. */
class CharacterAuthors {
  private readonly reference: string
  private readonly action: 'removed' | 'added'
  private present: boolean[] = []
  private authors: (UserId | null)[] = []

  constructor(reference: string, action: 'removed' | 'added') {
    this.reference = reference
    this.action = action
  }

  restart(text: string): void {
    this.present = presentIn(text, this.reference)
    this.authors = []
  }

  /** `edit` is the diff that led to `text`. */
  update(text: string, edit: readonly Piece[], author: UserId | null): void {
    const present = presentIn(text, this.reference)
    // An edit can make the diff align equal characters differently, which is nobody's doing.
    const touched = textOf(edit, this.action)
    for (const [offset, isPresent] of present.entries()) {
      if (isPresent === this.present[offset] || isPresent !== (this.action === 'added')) continue
      if (touched.includes(this.reference.charAt(offset))) this.authors[offset] = author
    }
    this.present = present
  }

  /** The authors of the runs that `other` lacks, and null for a run that has none. */
  against(other: string): (UserId | null)[] {
    let offset = 0
    return tokenDifference(this.reference, other).flatMap(({ kind, text }) => {
      if (kind === 'added') return []
      offset += text.length
      if (kind === 'same') return []
      const known = this.authors.slice(offset - text.length, offset).filter((author) => author !== null)
      return known.length === 0 ? [null] : known
    })
  }
}

/**
 * Follows one changed block through the log. It compares texts and not Yjs items, so an update is blamed only for what
 * it visibly changed: a merge's repair, which deletes and rebuilds other people's items, is blamed on nobody.
 */
export class ChangeTracker {
  private readonly change: TracedChange
  private readonly removals: CharacterAuthors
  private readonly additions: CharacterAuthors
  /** Where the block was last seen. It may be absent for a while, as between a cut and a paste. */
  private last: Sighting | null = null
  private isAbsent = true
  private remover: UserId | null = null
  private mover: UserId | null = null
  private shaper: UserId | null = null

  constructor(change: TracedChange) {
    this.change = change
    this.removals = new CharacterAuthors(change.before?.text ?? '', 'removed')
    this.additions = new CharacterAuthors(change.after?.text ?? '', 'added')
  }

  /** Takes the state after one author's updates, and the blocks that they created. The first state has no author. */
  step(state: BlockState, created: readonly Placed[], author: UserId | null): void {
    const { last, change } = this
    const placed = this.find(state, created)
    if (placed === undefined) {
      if (!this.isAbsent) this.remover = author
      this.isAbsent = true
      return
    }
    const { block } = placed
    const old = last?.placed.block
    if (old === undefined || (old !== block && ownShape(old) !== ownShape(block))) this.shaper = author
    if (last !== null && hasMoved(last, { state, placed })) this.mover = author
    if (block.text !== old?.text) {
      const edit = tokenDifference(old?.text ?? '', block.text)
      for (const authors of [this.removals, this.additions]) {
        if (old === undefined) authors.restart('')
        // What happened up to the earlier text is no part of the change.
        if (block.text === change.before?.text) authors.restart(block.text)
        else authors.update(block.text, edit, author)
      }
    }
    this.last = { state, placed }
    this.isAbsent = false
  }

  result(): Blame {
    const { before, after, moved, reshaped } = this.change
    const deleted = after === null ? this.blockDeleters() : this.removals.against(after.text)
    const wrote = this.additions.against(before?.text ?? '')
    if (reshaped === true || (before === null && wrote.length === 0)) wrote.push(this.shaper)
    return { deleted: [...new Set(deleted)], wrote: [...new Set(wrote)], moved: moved ? [this.mover] : [] }
  }

  /** Whoever deleted some of its words first, and whoever deleted the block. */
  private blockDeleters(): (UserId | null)[] {
    const rest = this.last?.placed.block.text ?? ''
    return [...this.removals.against(rest), this.isAbsent ? this.remover : null]
  }

  private find(state: BlockState, created: readonly Placed[]): Placed | undefined {
    const { before, after } = this.change
    const known = this.last?.placed.block
    for (const id of [after?.id, known?.id, before?.id]) {
      const placed = id === undefined ? undefined : placedIn(state, id)
      if (placed !== undefined) return placed
    }
    // A pasted block can have a new id.
    return known?.text.trim() ? created.find(({ block }) => block.text === known.text) : undefined
  }
}
