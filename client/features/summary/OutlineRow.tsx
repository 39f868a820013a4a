import { Star } from 'lucide-react'
import { useId, useState } from 'react'
import { PROGRESS_WORDS } from '#shared/record/progress/words.ts'
import { MAX_REWORDING_LENGTH, type RowChoice } from '#shared/record/summaryAnswers.ts'
import type { Context } from '#shared/year/summary/context.ts'
import type { Entry } from '#shared/year/summary/entries.ts'
import { plainText } from '#shared/year/summary/figures.ts'
import type { Theme } from '#shared/year/summary/outline.ts'
import { goalLine } from '#shared/year/summary/table.ts'
import { currentLanguage } from '../../i18n/language.ts'
import { useMessages } from '../../i18n/messages.ts'
import { Button } from '../../ui/Button.tsx'
import { Menu, MenuItem } from '../../ui/Menu.tsx'
import { outlineWords } from './outlineMessages.ts'

/** A row's sentences, or else its name and, for a goal, its result. */
export function entryText(context: Context, { row, name, sentences }: Entry): string {
  const { words, lang } = context
  if (sentences.length > 0) return plainText(sentences.join(words.space))
  const { colon, actual } = PROGRESS_WORDS[lang]
  if (row.goal === null) return plainText(name)
  const [, , result] = goalLine(context, row.goal)
  return plainText(name + colon + (row.goal.actual === null || row.goal.outOf ? result : actual(result)))
}

type Props = {
  context: Context
  entry: Entry
  others: readonly Theme[]
  onChoose: (choice: RowChoice) => void
  onMove: (theme: string) => void
}

export function OutlineRow({ context, entry, others, onChoose, onMove }: Props) {
  const words = useMessages(outlineWords)
  const { row, sentences, hashes, outdated, isStarred, isOmitted } = entry
  const { key } = row
  const id = useId()
  const [typed, setTyped] = useState<string | null>(null)
  const text = entryText(context, entry)
  const reported = entryText(context, { ...entry, sentences: entry.reported })
  // Each key counts at once: a phone may submit the form without a blur.
  const reword = (value: string): void =>
    onChoose({ key, text: value.trim() === reported ? '' : value, replaces: hashes })
  const status = PROGRESS_WORDS[currentLanguage()].status[row.status]
  const button = { small: true, variant: 'quiet', 'aria-describedby': id } as const
  return (
    <li className="outline-row" data-omitted={isOmitted}>
      <div className="outline-text">
        <span id={id} lang={context.lang} hidden={typed !== null}>
          {text}
        </span>
        {typed !== null && (
          <textarea
            autoFocus
            rows={3}
            lang={context.lang}
            aria-label={words.sentenceFor(row.title)}
            maxLength={MAX_REWORDING_LENGTH}
            value={typed}
            onFocus={({ target }) => target.setSelectionRange(typed.length, typed.length)}
            onChange={({ target }) => {
              setTyped(target.value)
              reword(target.value)
            }}
          />
        )}
        {sentences.length === 0 && !isOmitted && (
          <small className="hint"> {row.goal ? words.inTable : words.inList(status)}</small>
        )}
        {text !== reported && (
          <div className="hint">
            {words.original(reported)}{' '}
            <Button
              variant="link"
              onClick={() => {
                setTyped(null)
                reword('')
              }}
            >
              {words.restore}
            </Button>
          </div>
        )}
        {outdated !== null && (
          <div className="small text-warn">
            {words.outdated(outdated)}{' '}
            <Button variant="link" onClick={() => reword(outdated)}>
              {words.useAnyway}
            </Button>
          </div>
        )}
      </div>
      <div className="row gap-1">
        {!isOmitted && (
          <>
            <Button {...button} onClick={() => setTyped(typed === null ? text : null)}>
              {typed === null ? words.reword : words.finish}
            </Button>
            <Button
              {...button}
              aria-pressed={isStarred}
              onClick={() => onChoose({ key, starred: !isStarred })}
            >
              <Star size={14} fill={isStarred ? 'currentColor' : 'none'} aria-hidden />
              {words.star}
            </Button>
            {others.length > 0 && (
              <Menu trigger={<Button {...button}>{words.move}</Button>}>
                {others.map((theme) => (
                  <MenuItem key={theme.id} lang={context.lang} onClick={() => onMove(theme.id)}>
                    {theme.name}
                  </MenuItem>
                ))}
              </Menu>
            )}
          </>
        )}
        <Button
          {...button}
          onClick={() => {
            setTyped(null)
            onChoose({ key, omitted: !isOmitted })
          }}
        >
          {isOmitted ? words.include : words.omit}
        </Button>
      </div>
    </li>
  )
}
