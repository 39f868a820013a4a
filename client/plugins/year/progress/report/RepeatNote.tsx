import { isUnanswered, type Repeat } from '#shared/plugins/year/progress/repeats.ts'
import { mayCorrect, mayReport } from '#shared/record/progress.ts'
import { type Overlap, ReportContent } from '#shared/record/progress/events.ts'
import type { Report } from '#shared/record/progress/state.ts'
import { exactFigure } from '../../../../i18n/readings.ts'
import { Button } from '../../../../ui/Button.tsx'
import { useMe } from '../../../../ui/useMe.ts'
import { useUserNames } from '../../../../ui/useNames.ts'
import { useWords } from '../useWords.ts'
import { findRow, type ViewProps } from './target.ts'

/** Lets the report's author or the chair give another answer than its present one. */
export function OverlapButtons({ view, report }: ViewProps & { report: Report }) {
  const { user, role } = useMe()
  const { words } = useWords()
  if (view.isVoid || !mayReport(role, view.stage) || !mayCorrect(user.id, role, report)) return null
  const answer = (overlap: Overlap): void =>
    void view.journal.propose({
      kind: 'report-corrected',
      report: report.id,
      content: ReportContent.parse({ ...report, overlap }),
    })
  return (
    <div className="row">
      {report.overlap !== 'same' && <Button onClick={() => answer('same')}>{words.overlap.same}</Button>}
      {report.overlap !== 'more' && <Button onClick={() => answer('more')}>{words.overlap.more}</Button>}
    </div>
  )
}

/** Says which figures of a report are not added, and why. */
export function RepeatNote({ view, repeat }: ViewProps & { repeat: Repeat }) {
  const { words, terms } = useWords()
  const { progress, roster, journal } = view
  const { report, first, held } = repeat
  const names = useUserNames(journal, [first.author, report.author])
  const told = ({ author, spent = 0, participants = 0, value = 0, goal }: Report): string => {
    const counted = findRow(progress, goal)?.goal
    const figures = {
      spent: terms.spent(exactFigure(spent, progress.baseline.currency)),
      participants: words.people(participants),
      value: terms.actual(exactFigure(value, counted?.unit ?? null)),
    }
    const name = roster.find(({ id }) => id === author)?.name ?? names.get(author) ?? ''
    return terms.noted(name, held.map((one) => figures[one]).join(terms.separator))
  }
  const title = findRow(progress, report.work ?? report.id)?.title ?? ''
  return (
    <div className={`note stack gap-2 ${isUnanswered(repeat) ? 'tone-warn' : 'tone-neutral'}`}>
      <p>
        {isUnanswered(repeat) ? words.repeated(title, told(first), told(report)) : words.sameAs(told(first))}
      </p>
      <OverlapButtons view={view} report={report} />
    </div>
  )
}

/** Asks about those of `repeats` that have no answer, while the year takes reports. */
export function RepeatQuestions({ view, repeats }: ViewProps & { repeats: readonly Repeat[] }) {
  const { role } = useMe()
  if (!mayReport(role, view.stage)) return null
  return repeats
    .filter(isUnanswered)
    .map((one) => <RepeatNote key={one.report.id} view={view} repeat={one} />)
}
