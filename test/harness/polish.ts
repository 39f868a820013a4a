import * as Y from 'yjs'
import { openWarnings } from '#shared/documents/polish/check.ts'
import { withInstruction, writeLines } from '#shared/documents/polish/copy.ts'
import {
  readRevision,
  type PasteScope,
  type PastedSuggestions,
  writeVersion,
} from '#shared/documents/polish/paste.ts'
import { planLines } from '#shared/documents/review/planLines.ts'
import { summarySourcesOf } from '#shared/plugins/year/summary/sources.ts'
import { suggestedText } from '#shared/record/threads.ts'
import { markDraftedFrom } from '#shared/text/draftedFrom.ts'
import type { FactWarning } from '#shared/text/factWarnings.ts'
import { writeBlocks } from '#shared/text/toDoc.ts'
import { type Entered, enteredFor, sheetOf } from '#shared/plugins/year/summary/factSheet.ts'
import { importDoc } from './exporting.ts'
import { draft } from './summary.ts'
import { ReviewedPlan } from './wordReview.ts'

export const describeWarning = ({ before, after }: FactWarning): string =>
  `${before?.text ?? ''}→${after?.text ?? ''}`

/** A plan whose text goes out for polishing and is pasted back. 王敏 is on its roster. */
export class PolishedPlan extends ReviewedPlan {
  entered: Entered | null = null

  constructor(source: string | Y.Doc) {
    super(typeof source === 'string' ? importDoc(source) : source, false)
  }

  get changes(): string[][] {
    return this.threads.map((thread) =>
      Object.values(suggestedText(thread) ?? { text: thread.text ?? '' }).filter(
        (value) => typeof value === 'string',
      ),
    )
  }

  get flags(): string[] {
    return this.threads
      .flatMap(({ word }) => word?.facts ?? [])
      .map(({ before, after }) => `${before}→${after}`)
  }

  get warnings(): string[] {
    return openWarnings(this.doc).map(describeWarning)
  }

  get lines(): string {
    return writeLines(planLines(this.doc).printed)
  }

  copy(): string {
    return withInstruction(this.lines, 'zh-Hans', this.entered ? sheetOf(this.entered) : [])
  }

  read(text: string, scope?: PasteScope): ReturnType<typeof readRevision> {
    return readRevision(text, this.doc, this.state, {
      people: ['王敏'],
      sources: this.entered && summarySourcesOf(this.entered),
      scope,
    })
  }

  /** As suggestions, even if it is the whole text. */
  paste(text: string): PastedSuggestions | null {
    const revision = this.read(text, 'part')
    if (revision?.scope !== 'part') return null
    for (const { events } of revision.items) for (const event of events) this.post(event)
    return revision
  }

  pasteWhole(text: string): void {
    const revision = this.read(text)
    if (revision?.scope !== 'whole') throw new Error('not taken for the whole text')
    writeVersion(this.doc, revision)
  }

  acceptUnflagged(): void {
    this.acceptAll(this.suggestions.filter(({ word }) => !word?.facts))
  }
}

/** A drafted summary, with its reports. */
export function polishedSummary(...args: Parameters<typeof draft>): PolishedPlan {
  const { front, blocks, progress, draftedFrom } = draft(...args)
  const doc = new Y.Doc()
  writeBlocks(doc, front, blocks)
  markDraftedFrom(doc, draftedFrom)
  const summary = new PolishedPlan(doc)
  summary.entered = enteredFor(progress, args[1]?.kind ?? 'year-end', args[1]?.answers ?? {})
  return summary
}

export const REPORTS: Parameters<typeof draft>[0] = [
  ['春节慰问', { note: '走访8人，发放慰问金3,000元' }],
  ['教代会', { date: '2026-03-18', note: '收到提案20件' }],
  ['跳绳', { participants: 42 }],
  ['摄影展', { note: '展出作品65件', honour: '区先进集体' }],
  ['篮球赛', { participants: 36 }],
  ['书法', {}],
  ['校务公开', {}],
  ['走访困难', { value: 23 }],
]
