import type { Editor } from '@tiptap/core'
import type { Finding } from '#shared/plan/check/check.ts'
import type { BlockId } from '#shared/plan/ids.ts'
import { makeFirstLineTitle, firstLinePosition } from '../../editor/commands/title.ts'
import { markReviewed, replaceQuote } from '../../editor/draftNotes.ts'
import type { TypedPlanState } from '../../editor/readings/typedPlan.ts'
import { asOneUndo } from '../../editor/yjs/undo.ts'
import { confirmWords } from '../../editor/commands/confirmWords.ts'
import { contradictionText } from './contradictions.ts'
import { findingWords } from './messages.ts'
import { currentLanguage } from '../../i18n/language.ts'
import { useMessages } from '../../i18n/messages.ts'
import { readingWords } from '../../i18n/readings.ts'
import { ReportFinding } from './ReportFinding.tsx'
import { usePlanLang } from '../../ui/planLang.ts'
import { Button } from '../../ui/Button.tsx'
import { formatCorrection } from '../fieldEditor/formatCorrection.ts'
import { moveItemToMonths, removeCorrection, removeTwin, writeCorrection } from './quickFixes.ts'
import type { TableTarget } from './tableTarget.ts'
import { writeYear, yearChoices } from './years.ts'

type FindingRowProps = {
  finding: Finding
  typed: TypedPlanState
  /** Null if the text is read-only. */
  editor: Editor | null
  onGo: (block: BlockId) => void
  onGoToTable: (target: TableTarget) => void
  onFixed: () => void
}

type QuickFix = { name: string; run: () => void }

/** The findings about an entry's field, which lead to its cell in the task table. */
const COLUMNS: Partial<Record<Finding['kind'], 'title' | 'time' | 'owners'>> = {
  contradiction: 'title',
  pending: 'title',
  'goal-no-owner': 'owners',
  'goal-no-deadline': 'time',
  'month-outside': 'time',
  'month-differs': 'time',
  'festival-month': 'time',
  'days-unread': 'time',
}

/** One finding: a quote that leads to its row or block, details, and quick fixes. */
export function FindingRow({ finding, typed, editor, onGo, onGoToTable, onFixed }: FindingRowProps) {
  const words = useMessages(findingWords)
  const reading = useMessages(readingWords)
  const lang = usePlanLang()
  const { block, quote } = finding
  const doubts = finding.kind === 'doubt' ? [...typed.plan.goals, ...typed.plan.monthly] : []
  const doubt = doubts.find((one) => one.block === block && one.quote === quote)?.doubt
  const quickFixes = useQuickFixes(finding, typed, editor)
  const column = COLUMNS[finding.kind]
  const isContradiction = finding.kind === 'contradiction'
  const placement =
    finding.kind === 'month-outside'
      ? words.placedIn(reading.list(finding.months.map(reading.month)))
      : finding.kind === 'festival-month'
        ? words.festivalIn(reading.month(finding.month), finding.festival, reading.month(finding.right))
        : null
  const lapsed =
    finding.kind === 'fix-lapsed' ? formatCorrection(finding.correction, currentLanguage()) : null
  if (finding.kind === 'unreported' || finding.kind === 'reported-later' || finding.kind === 'to-confirm')
    return <ReportFinding finding={finding} editor={editor} onGo={onGo} onFixed={onFixed} />
  return (
    <li>
      <button
        type="button"
        className="check-place"
        lang={lang}
        onClick={() => (column ? onGoToTable({ kind: 'cell', block, quote, column }) : onGo(block))}
      >
        {quote}
      </button>
      {finding.kind === 'masked-year' && quickFixes.length > 0 && (
        <p className="soft small">{words.whichYear}</p>
      )}
      {doubt && <p className="text-warn small">{reading.why(doubt.reason, doubt.readings)}</p>}
      {finding.kind === 'carried-over' && (
        <p className="text-warn small" lang={lang}>
          {finding.text}
        </p>
      )}
      {isContradiction && <p className="text-warn small">{contradictionText(finding)}</p>}
      {placement !== null && <p className="text-warn small">{placement}</p>}
      {lapsed !== null && <p className="text-warn small">{words.lapsed(lapsed)}</p>}
      {finding.kind === 'figure-differs' && (
        <button type="button" className="check-place" onClick={() => onGo(finding.otherBlock)}>
          {words.other('')}
          <span lang={lang}>{finding.other}</span>
        </button>
      )}
      {quickFixes.length > 0 && (
        <p className="row">
          {isContradiction && (
            <Button small aria-label={words.quickFixLabel(words.reword, quote)} onClick={() => onGo(block)}>
              {words.reword}
            </Button>
          )}
          {quickFixes.map(({ name, run }) => (
            <Button
              key={name}
              small
              // A block can have several lapsed corrections, so the label says which.
              aria-label={words.quickFixLabel(name, lapsed ?? quote)}
              onClick={() => {
                if (editor !== null) asOneUndo(editor, run)
                onFixed()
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

function useQuickFixes(finding: Finding, typed: TypedPlanState, editor: Editor | null): QuickFix[] {
  const words = useMessages(findingWords)
  const reading = useMessages(readingWords)
  if (editor === null) return []
  const { block } = finding
  const monthNames = (months: readonly number[]): string => reading.list(months.map(reading.month))
  const move = (months: number[]): QuickFix => ({
    name: words.toMonth(monthNames(months)),
    run: () => moveItemToMonths(editor, block, months),
  })
  const isItem = typed.blocks.some(({ id, kind }) => id === block && kind === 'monthlyItem')
  switch (finding.kind) {
    case 'carried-over': {
      const { key, quote, replacement } = finding
      const keep = { name: words.reviewed, run: () => markReviewed(editor, key) }
      if (replacement === undefined) return [keep]
      return [
        { name: words.changeTo(replacement), run: () => replaceQuote(editor, block, quote, replacement) },
        keep,
      ]
    }
    case 'contradiction':
      return [{ name: words.bothRight, run: () => confirmWords(editor, finding.judged) }]
    case 'masked-year':
      return yearChoices(finding.quote, typed).map((year) => ({
        name: words.changeTo(year),
        run: () => writeYear(editor, finding.quote, year),
      }))
    case 'twin':
      return [{ name: words.removeTwin, run: () => removeTwin(editor, block) }]
    case 'month-differs':
      return [
        move(finding.worded),
        {
          name: words.stayIn(monthNames(finding.placed)),
          run: () => moveItemToMonths(editor, block, finding.placed, true),
        },
      ]
    case 'festival-month':
      return isItem ? [move([finding.right])] : []
    case 'no-title':
      return firstLinePosition(editor.state.doc) === null
        ? []
        : [{ name: words.firstLineTitle, run: () => makeFirstLineTitle(editor) }]
    case 'fix-lapsed': {
      const { correction } = finding
      const drop = { name: words.drop, run: () => removeCorrection(editor, block, correction) }
      // Every goal already has its own correction.
      if (correction.goal === -1) return [drop]
      return [{ name: words.useAgain, run: () => writeCorrection(editor, block, correction) }, drop]
    }
    default:
      return []
  }
}
