/** Generated plans in which every word and figure is unique, so that an oracle can follow it without a diff. */
import * as prng from 'lib0/prng'
import type * as Y from 'yjs'
import { type Block, DEFAULT_NUMBERING } from '#shared/plan/blocks/block.ts'
import { writeBlocks } from '#shared/text/toDoc.ts'
import { testId } from '../ids.ts'
import { fork } from './replicas.ts'

/** Repeated in many blocks, as in real plans, to mislead a diff. */
const FILLERS = ['', '', '经费', '组织开展']
/** What a text consists of besides its unique words. */
export const FILLING = /经费|预算|组织开展|组织实施|\d+、|[，。,]/gu
/** What a replace-all makes of each filler. */
export const REPLACEMENTS = { 经费: '预算', 组织开展: '组织实施' }
/** A figure, or two characters from separate ranges. Words share characters, as real ones do. */
export const WORD = /\d+[元家人]|[\u6c40-\u6cff][\u8280-\u833f]/gu

export class Writer {
  readonly written = new Set<string>()
  private readonly random: prng.PRNG

  constructor(seed: number) {
    this.random = prng.create(Math.imul(seed, 0x9e3779b1) >>> 0)
  }

  between(min: number, max: number): number {
    return prng.int32(this.random, min, max)
  }

  oneOf<T>(list: readonly T[]): T {
    return prng.oneOf(this.random, [...list])
  }

  private unique(draw: () => string): string {
    let word = draw()
    while (this.written.has(word)) word = draw()
    this.written.add(word)
    return word
  }

  word(): string {
    const spread = this.written.size < 1000 ? 63 : 191
    return this.unique(() =>
      String.fromCharCode(0x6c40 + this.between(0, spread), 0x8280 + this.between(0, spread)),
    )
  }

  figure(unit = this.oneOf(['元', '家', '人'])): string {
    return this.unique(() => `${this.between(1, 99 + this.written.size) * this.oneOf([1, 10, 100])}${unit}`)
  }

  clause(): string {
    return (
      this.word() +
      this.oneOf(FILLERS) +
      this.word() +
      (this.between(0, 1) === 0 ? this.figure() : this.word())
    )
  }

  sentence(): string {
    return `${Array.from({ length: this.between(1, 3) }, () => this.clause()).join('，')}。`
  }

  /** Each part has 25 blocks: headings, paragraphs, goals, monthly items, a list and a table.
   * A `pasted` plan has half-width commas, and four more paragraphs with typed numbers. */
  plan(parts = 1, isPasted = false): Y.Doc {
    const block = (kind: Block['kind'], more: Partial<Block> = {}): Block => ({
      id: testId(),
      kind,
      text: kind === 'heading' || kind === 'cell' ? this.word() + this.word() : this.sentence(),
      ...more,
    })
    const blocks = Array.from({ length: parts }, (_, table) => [
      ...(
        ['heading', 'paragraph', 'paragraph', 'paragraph', 'heading', 'goal', 'goal', 'heading'] as const
      ).map((kind) => block(kind)),
      ...[3, 3, 4, 4, 6].map((month, index) =>
        block('monthlyItem', { months: [month], monthHeading: index % 2 === 0 ? `${month}月：` : null }),
      ),
      block('heading'),
      ...(isPasted ? [1, 2, 3, 4] : []).map((number) =>
        block('paragraph', { text: `${number}、${this.sentence()}` }),
      ),
      ...[0, 1].map((index) => block('listItem', { list: { ordered: false, depth: 0, index } })),
      ...[0, 1, 2].flatMap((row) =>
        [0, 1, 2].map((column) => block('cell', { cell: { table, row, column, header: row === 0 } })),
      ),
    ])
    const doc = fork(1)
    writeBlocks(
      doc,
      { title: null, organisation: null, period: null, kind: null, numbering: DEFAULT_NUMBERING },
      blocks.flat().map((one) => (isPasted ? { ...one, text: one.text.replaceAll('，', ',') } : one)),
    )
    return doc
  }
}
