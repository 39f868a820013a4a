import { Check, CircleAlert, OctagonX } from 'lucide-react'
import { type ReactNode, useId } from 'react'
import { useMessages } from '../../i18n/messages.ts'
import { nestQuotes } from '../../i18n/nestQuotes.ts'
import { Button } from '../../ui/Button.tsx'
import { lastLookWords } from './messages.ts'

const ICONS = { bad: OctagonX, warn: CircleAlert, good: Check }

const MAX_EXCERPT = 24

export function lastLookExcerpt(text: string): string {
  const characters = Array.from(text.trim())
  const limit = /\p{Script=Han}/u.test(text) ? MAX_EXCERPT : 2 * MAX_EXCERPT
  return characters.length > limit ? `${characters.slice(0, limit).join('')}…` : characters.join('')
}

type Action = { name: string; run: () => void }

type Props = {
  /** Only `bad` blocks. */
  tone: keyof typeof ICONS
  action?: Action | undefined
  /** A second answer, such as leaving the text as it is. */
  alternative?: Action | undefined
  /** The number of further places of its kind. Each takes the line once those before it are settled. */
  more?: number
  children: ReactNode
}

export function LastLookRow({ tone, action, alternative, more = 0, children }: Props) {
  const words = useMessages(lastLookWords)
  const id = useId()
  const Icon = ICONS[tone]
  return (
    <li className="last-look-row" data-tone={tone}>
      <Icon size={16} role="img" aria-label={words.tones[tone]} />
      <span id={id} className="grow">
        {typeof children === 'string' ? nestQuotes(children) : children}
        {more > 0 && words.more(more)}
      </span>
      {action && (
        <Button
          small
          variant={tone === 'good' ? 'quiet' : 'secondary'}
          aria-describedby={id}
          onClick={action.run}
        >
          {action.name}
        </Button>
      )}
      {alternative && (
        <Button small variant="quiet" aria-describedby={id} onClick={alternative.run}>
          {alternative.name}
        </Button>
      )}
    </li>
  )
}
