import type { Goal, MonthlyItem } from '#shared/plan/plan.ts'
import { goalChips, itemChips } from '../../editor/readings/chips.ts'
import { useMessages } from '../../i18n/messages.ts'
import { Button } from '../../ui/Button.tsx'
import { usePlanLang } from '../../ui/planLang.ts'
import { walkWords } from './messages.ts'

type Reading = Goal | MonthlyItem
type Props = { found: readonly Reading[]; onReject: (reading: Reading) => void }

/** The goals and items found in a block's prose. Where there are several, each can be rejected alone. */
export function ReadingPreview({ found, onReject }: Props) {
  const words = useMessages(walkWords)
  const lang = usePlanLang()
  return (
    <ul className="list divided walk-found">
      {found.map((one, index) => {
        const name = ('metric' in one ? one.metric : one.task) || one.quote
        return (
          <li key={index} className="row gap-1">
            <span lang={lang}>{name}</span>
            {('metric' in one ? goalChips(one) : itemChips(one)).map((chip, at) => (
              <span key={at} className={chip.isOpen ? 'panel-chip tone-warn' : 'panel-chip'} title={chip.why}>
                {chip.words}
              </span>
            ))}
            {found.length > 1 && (
              <Button
                variant="quiet"
                small
                className="push"
                aria-label={words.dropOf(name)}
                onClick={() => onReject(one)}
              >
                {words.drop}
              </Button>
            )}
          </li>
        )
      })}
    </ul>
  )
}
