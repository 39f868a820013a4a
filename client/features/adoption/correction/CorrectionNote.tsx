import { CORRECTION_WORDS, correctionLines } from '#shared/record/adoption/explainCorrections.ts'
import type { Round } from '#shared/record/adoption/rounds.ts'
import { browserEnglish, useLanguage } from '../../../i18n/language.ts'

/** Above a frozen text: what was corrected, and whether its adoption still stands. */
export function CorrectionNote({ round }: { round: Round }) {
  const language = useLanguage()
  const isVoid = round.status === 'void'
  if (round.corrections === undefined) return null
  return (
    <div className={`note small plan-corrections ${isVoid ? 'tone-warn' : 'tone-neutral'}`} role="status">
      {isVoid && <strong>{CORRECTION_WORDS[language].voided}</strong>}
      {correctionLines(round, language, browserEnglish()).map((line, index) => (
        <p key={index}>{line}</p>
      ))}
    </div>
  )
}
