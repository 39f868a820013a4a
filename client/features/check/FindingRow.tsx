import type { Editor } from '@tiptap/core'
import type { Finding } from '../../../shared/plan/check.ts'
import { parseFix } from '../../../shared/plan/fix.ts'
import type { BlockId } from '../../../shared/plan/ids.ts'
import { makeFirstLineTitle, firstLinePosition } from '../../editor/commands/title.ts'
import { markReviewed, replaceQuote } from '../../editor/draftNotes.ts'
import type { TypedPlanState } from '../../editor/readings/typedPlan.ts'
import { asOneUndo } from '../../editor/yjs/undo.ts'
import { findingWords } from './messages.ts'
import { fixWords } from '../fix/messages.ts'
import { commonWords } from '../../i18n/common.ts'
import { useMessages } from '../../i18n/messages.ts'
import { readingWords } from '../../i18n/readings.ts'
import { summaryWords } from '../summary/messages.ts'
import { settleFigure } from '../summary/figureLinks.ts'
import { usePlanLang } from '../../ui/planLang.ts'
import { Button } from '../../ui/Button.tsx'
import { ofBlock, saidBy } from '../fix/automatic.ts'
import { termOf } from '../../editor/readings/term.ts'
import { lapsedWords } from '../fix/lapsedWords.ts'
import { adoptAgain, dropFixes, heirOf, keepMonths, moveByWords, removeTwin } from './quickFixes.ts'

type FindingRowProps = {
  finding: Finding
  typed: TypedPlanState
  /** Null where the text may not be changed. */
  editor: Editor | null
  onGo: (block: BlockId) => void
  /** Something was mended: its button goes. */
  onResynced: () => void
}

type Mend = { name: string; run: () => void }

/** One place that the check found: its words lead there, what is known of it stands below, and what mends it. */
export function FindingRow({ finding, typed, editor, onGo, onResynced }: FindingRowProps) {
  const words = useMessages(findingWords)
  const fix = useMessages(fixWords)
  const reading = useMessages(readingWords)
  const summary = useMessages(summaryWords)
  const { viewReports } = useMessages(commonWords)
  const lang = usePlanLang()
  const { block, quote } = finding
  const doubts = finding.kind === 'doubt' ? [...typed.plan.goals, ...typed.plan.monthly] : []
  const why = doubts.find((one) => one.block === block && one.quote === quote)?.doubt
  const mends = useMends(finding, typed, editor)
  const place =
    finding.kind === 'month-outside'
      ? words.placedIn(reading.list(finding.months.map(reading.month)))
      : finding.kind === 'festival-month'
        ? words.festivalIn(reading.month(finding.month), finding.festival, reading.month(finding.right))
        : null
  const lapsed =
    finding.kind === 'fix-lapsed'
      ? lapsedWords(finding.fix, ofBlock(typed.plan, block).goals[heirIn(typed, finding) ?? 0], {
          fix,
          reading,
        })
      : null
  return (
    <li>
      <button type="button" className="check-place" lang={lang} onClick={() => onGo(block)}>
        {quote}
      </button>
      {why && <p className="text-warn small">{reading.why(why.reason, why.readings)}</p>}
      {finding.kind === 'carried-over' && (
        <p className="text-warn small" lang={lang}>
          {finding.text}
        </p>
      )}
      {place !== null && <p className="text-warn small">{place}</p>}
      {lapsed !== null && <p className="text-warn small">{words.lapsed(lapsed)}</p>}
      {finding.kind === 'figure-differs' && (
        <button type="button" className="check-place" onClick={() => onGo(finding.otherBlock)}>
          {words.other('')}
          <span lang={lang}>{finding.other}</span>
        </button>
      )}
      {finding.kind === 'figure-changed' && (
        <p className="text-warn small">
          {finding.update ? summary.now(finding.update.text) : summary.gone}{' '}
          <a href={finding.link.href} target="_blank" rel="noopener noreferrer">
            {viewReports}
          </a>
        </p>
      )}
      {mends.length > 0 && (
        <p className="row">
          {mends.map(({ name, run }) => (
            <Button
              key={name}
              small
              // One block may have several corrections of which this is one.
              aria-label={words.mendOf(name, lapsed ?? quote)}
              onClick={() => {
                if (editor !== null) asOneUndo(editor, run)
                onResynced()
              }}
            >
              {name}
            </Button>
          ))}
        </p>
      )}
    </li>
  )
}

/** The goal of its block that would take a correction again. */
function heirIn(typed: TypedPlanState, { block, fix }: Finding & { kind: 'fix-lapsed' }): number | null {
  const now = parseFix(typed.blocks.find(({ id }) => id === block)?.fix)
  return heirOf(now, fix, saidBy(typed, block))
}

/** What one click can do about a finding. */
function useMends(finding: Finding, typed: TypedPlanState, editor: Editor | null): Mend[] {
  const words = useMessages(findingWords)
  const reading = useMessages(readingWords)
  const summary = useMessages(summaryWords)
  if (editor === null) return []
  const { block } = finding
  const named = (months: readonly number[]): string => reading.list(months.map(reading.month))
  const move = (months: number[]): Mend => ({
    name: words.toMonth(named(months)),
    run: () => {
      const order = termOf(typed.plan.period, typed.plan.monthly).map(({ month }) => month)
      moveByWords(editor, block, months, order)
    },
  })
  const isItem = typed.blocks.some(({ id, kind }) => id === block && kind === 'monthlyItem')
  switch (finding.kind) {
    case 'figure-changed': {
      const keep = { name: summary.keep, run: () => settleFigure(editor, finding, null) }
      const update = { name: summary.update, run: () => settleFigure(editor, finding, finding.update) }
      return finding.update ? [update, keep] : [keep]
    }
    case 'carried-over': {
      const { key, quote, replacement } = finding
      const keep = { name: words.reviewed, run: () => markReviewed(editor, key) }
      if (replacement === undefined) return [keep]
      return [
        { name: words.changeTo(replacement), run: () => replaceQuote(editor, block, quote, replacement) },
        keep,
      ]
    }
    case 'twin':
      return [{ name: words.removeTwin, run: () => removeTwin(editor, block) }]
    case 'month-differs':
      return [
        move(finding.worded),
        { name: words.stayIn(named(finding.placed)), run: () => keepMonths(editor, block, finding.placed) },
      ]
    case 'festival-month':
      return isItem ? [move([finding.right])] : []
    case 'no-title':
      return firstLinePosition(editor.state.doc) === null
        ? []
        : [{ name: words.firstLineTitle, run: () => makeFirstLineTitle(editor) }]
    case 'fix-lapsed': {
      const said = saidBy(typed, block)
      const drop = { name: words.drop, run: () => dropFixes(editor, block, finding.fix, said) }
      // Where every goal has its own correction, none is left to take this one.
      if (heirIn(typed, finding) === null) return [drop]
      return [{ name: words.useAgain, run: () => adoptAgain(editor, block, finding.fix, said) }, drop]
    }
    default:
      return []
  }
}
