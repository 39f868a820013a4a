import type { UserId } from '#shared/plan/ids.ts'
import { type DiffPiece, tokenDifference } from '#shared/plan/compare/wordDifference.ts'
import type { ChangeAuthors, TracedChange } from '#shared/wire/history.ts'
import {
  loggedBlockIn,
  type BlockState,
  hasBlockMoved,
  type LoggedBlock,
  type Sighting,
} from './blockStates.ts'

/** Null stands for a part of the change that no replayed update made. */
export type Blame = Record<keyof ChangeAuthors, (UserId | null)[]>

/** For each UTF-16 unit of `reference`, whether `text` has it. */
const presentIn = (text: string, reference: string): boolean[] =>
  tokenDifference(reference, text).flatMap((piece) =>
    piece.kind === 'added' ? [] : Array.from({ length: piece.text.length }, () => piece.kind === 'same'),
  )

const textOf = (pieces: readonly DiffPiece[], kind: DiffPiece['kind']): string =>
  pieces.map((piece) => (piece.kind === kind ? piece.text : '')).join('')

/** One author's consecutive edits: the text before them, its `presentIn` if known, and the characters they touched. */
type Turn = { author: UserId | null; text: string; present?: boolean[]; touched: string }

/** Who last removed, or last added, each character of a fixed text. */
class CharacterAuthors {
  private readonly reference: string
  private readonly action: 'removed' | 'added'
  private text = ''
  private turn: Turn = { author: null, text: '', touched: '' }
  private authors: (UserId | null)[] = []
  /** Who last touched each character, wherever it stood. Null unless the replay has seen the whole change. */
  private byCharacter: Map<string, UserId | null> | null = null

  constructor(reference: string, action: 'removed' | 'added') {
    this.reference = reference
    this.action = action
  }

  /** `isBeginning` if no part of the change lies before this text. */
  restart(text: string, isBeginning: boolean): void {
    this.byCharacter = isBeginning ? new Map() : null
    this.text = text
    this.turn = { author: null, text, touched: '' }
    this.authors = []
  }

  /** `edit` is the diff that led to `text`. */
  update(text: string, edit: readonly DiffPiece[], author: UserId | null): void {
    if (author !== this.turn.author) this.startTurn(author)
    const touched = textOf(edit, this.action)
    for (const character of touched) this.byCharacter?.set(character, author)
    this.turn.touched += touched
    this.text = text
  }

  /** Credits the last author's edits. Diffing against the reference is the costly step, so it is done once per turn. */
  private startTurn(next: UserId | null): void {
    const { reference, turn, text } = this
    this.turn = { author: next, text, touched: '' }
    // An edit can make the diff align equal characters differently, which is nobody's doing.
    if (!turn.touched.split('').some((unit) => reference.includes(unit))) return
    const before = turn.present ?? presentIn(turn.text, reference)
    this.turn.present = presentIn(text, reference)
    for (const [offset, isPresent] of this.turn.present.entries()) {
      if (isPresent === before[offset] || isPresent !== (this.action === 'added')) continue
      if (turn.touched.includes(reference.charAt(offset))) this.authors[offset] = turn.author
    }
  }

  /** The authors of the runs that `other` lacks, and null for a run that has none. */
  against(other: string): (UserId | null)[] {
    this.startTurn(null)
    let offset = 0
    return tokenDifference(this.reference, other).flatMap(({ kind, text }) => {
      if (kind === 'added') return []
      offset += text.length
      if (kind === 'same') return []
      const known = this.authors.slice(offset - text.length, offset).filter((author) => author !== null)
      if (known.length > 0) return known
      // After many rewrites, the diff may pair this run with none of the edits that made it.
      const { byCharacter } = this
      return byCharacter === null ? [null] : Array.from(text).flatMap((one) => byCharacter.get(one) ?? [])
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
  private emptier: UserId | null = null
  private mover: UserId | null = null
  private shaper: UserId | null = null

  constructor(change: TracedChange) {
    this.change = change
    this.removals = new CharacterAuthors(change.before?.text ?? '', 'removed')
    this.additions = new CharacterAuthors(change.after?.text ?? '', 'added')
  }

  /** Takes the state after one author's updates, and the blocks that they created. The first state has no author. */
  step(state: BlockState, created: readonly LoggedBlock[], author: UserId | null): void {
    const { last, change } = this
    const block = this.find(state, created)
    if (block === undefined) {
      // The deleter of a line's last words comes before whoever tidies away the empty line.
      if (!this.isAbsent) this.remover = this.emptier ?? author
      this.isAbsent = true
      return
    }
    const old = last?.block
    if (old === undefined || old.shape !== block.shape) this.shaper = author
    if (last !== null && hasBlockMoved(last, { state, block })) this.mover = author
    if (block.text !== old?.text) {
      this.emptier = old !== undefined && block.text.trim() === '' ? author : null
      const edit = tokenDifference(old?.text ?? '', block.text)
      for (const authors of [this.removals, this.additions]) {
        if (old === undefined) authors.restart('', author !== null && change.before === null)
        // What happened up to the earlier text is no part of the change.
        if (block.text === change.before?.text) authors.restart(block.text, true)
        // Removals count from the block's first text, or those by its own author would cancel out against writing it.
        else if (old === undefined && authors === this.removals) authors.restart(block.text, false)
        else authors.update(block.text, edit, author)
      }
    }
    this.last = { state, block }
    this.isAbsent = false
  }

  result(): Blame {
    const { before, after, moved, reshaped } = this.change
    const deleted = after === null ? [this.isAbsent ? this.remover : null] : this.removals.against(after.text)
    const wrote = this.additions.against(before?.text ?? '')
    if (reshaped === true || (before === null && wrote.length === 0)) wrote.push(this.shaper)
    return { deleted: [...new Set(deleted)], wrote: [...new Set(wrote)], moved: moved ? [this.mover] : [] }
  }

  private find(state: BlockState, created: readonly LoggedBlock[]): LoggedBlock | undefined {
    const { before, after } = this.change
    const known = this.last?.block
    for (const id of [after?.id, known?.id, before?.id]) {
      const block = id === undefined ? undefined : loggedBlockIn(state, id)
      if (block !== undefined) return block
    }
    // A pasted block can have a new id.
    return known?.text.trim() ? created.find(({ text }) => text === known.text) : undefined
  }
}
