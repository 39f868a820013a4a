import { Check } from 'lucide-react'
import type { Standing } from '#shared/record/standing.ts'
import { useMessages } from '../../i18n/messages.ts'
import { stageWords } from './messages.ts'
import './stageSteps.css'

/** A plan's stops in a row, with the current one marked. */
export function StageSteps({ standing: { phase, phases, skipped } }: { standing: Standing }) {
  const words = useMessages(stageWords)
  const current = phases.indexOf(phase)
  return (
    <ol className="stage-steps">
      {phases.map((one, index) => {
        const state = index >= current ? undefined : skipped.includes(one) ? 'skipped' : 'done'
        return (
          <li key={one} data-state={state} aria-current={one === phase ? 'step' : undefined}>
            {state === 'done' && <Check size={14} aria-hidden />}
            <span>{words.phase[one]}</span>
            {state && <span className="sr-only">{words[state]}</span>}
          </li>
        )
      })}
    </ol>
  )
}
