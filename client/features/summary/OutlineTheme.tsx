import { ArrowDown, ArrowUp } from 'lucide-react'
import { useRef, useState } from 'react'
import { MAX_TITLE_LENGTH } from '#shared/record/progress/events.ts'
import type { RowChoice } from '#shared/record/summaryAnswers.ts'
import type { Context } from '#shared/year/summary/context.ts'
import type { Theme } from '#shared/year/summary/outline.ts'
import type { Offered } from '#shared/year/summary/themes.ts'
import { useMessages } from '../../i18n/messages.ts'
import { Button } from '../../ui/Button.tsx'
import { Checkbox } from '../../ui/Field.tsx'
import { outlineWords } from './outlineMessages.ts'
import { OutlineRow } from './OutlineRow.tsx'

type OnTick = (key: string, isTicked: boolean) => void
type OfferedProps = { label: string; offered: readonly Offered[]; lang: string; onTick: OnTick }

export function OfferedSentences({ label, offered, lang, onTick }: OfferedProps) {
  const words = useMessages(outlineWords)
  const count = offered.filter(({ isTicked }) => isTicked).length
  // Open from the start if something in it will be printed.
  const [startsOpen] = useState(count > 0)
  if (offered.length === 0) return null
  return (
    <details open={startsOpen} className="outline-offered">
      <summary className="soft">{words.offered(label, count, offered.length)}</summary>
      {offered.map(({ key, text, isTicked }, index) => (
        <Checkbox
          key={index}
          label={<span lang={lang}>{text}</span>}
          checked={isTicked}
          onChange={(checked) => onTick(key, checked)}
        />
      ))}
    </details>
  )
}

type Props = {
  context: Context
  theme: Theme
  themes: readonly Theme[]
  /** The name as it is being typed. */
  typed: string | undefined
  isNew: boolean
  onRename: (name: string) => void
  onShift: (by: number) => void
  onChoose: (choice: RowChoice) => void
  onTick: OnTick
}

export function OutlineTheme(props: Props) {
  const { context, theme, themes, typed, isNew, onRename, onShift, onChoose, onTick } = props
  const words = useMessages(outlineWords)
  const nameField = useRef<HTMLInputElement>(null)
  const list = useRef<HTMLUListElement>(null)
  const place = themes.indexOf(theme)
  const move = (key: string, index: number, to: string): void => {
    // The row leaves, so the focus stays here, on a neighbour.
    const menus = list.current?.querySelectorAll<HTMLElement>('[aria-haspopup]')
    const next = menus?.[index + 1] ?? menus?.[index - 1] ?? nameField.current?.parentElement
    onChoose({ key, theme: to })
    requestAnimationFrame(() => next?.focus())
  }
  const shift = (by: number, label: string, Icon: typeof ArrowUp) => (
    <Button
      variant="icon"
      aria-label={label}
      title={label}
      aria-disabled={!(place + by in themes)}
      onClick={() => place + by in themes && onShift(by)}
    >
      <Icon size={16} aria-hidden />
    </Button>
  )
  return (
    <div role="group" aria-label={theme.name} className="box padded spaced">
      <div className="row nowrap gap-1" tabIndex={-1}>
        <input
          ref={nameField}
          className="grow strong"
          lang={context.lang}
          aria-label={words.themeName}
          autoFocus={isNew}
          maxLength={MAX_TITLE_LENGTH}
          placeholder={theme.defaultName}
          value={typed ?? (theme.id.startsWith('own-') ? '' : theme.defaultName)}
          onChange={({ target }) => onRename(target.value)}
        />
        {shift(-1, words.up, ArrowUp)}
        {shift(1, words.down, ArrowDown)}
      </div>
      <OfferedSentences label={words.forTheme} offered={theme.approach} lang={context.lang} onTick={onTick} />
      {theme.entries.length === 0 && !theme.approach.some(({ isTicked }) => isTicked) && (
        <p className="hint">{words.emptyTheme}</p>
      )}
      <ul ref={list} className="list divided">
        {theme.entries.map((entry, index) => (
          <OutlineRow
            key={entry.row.key}
            context={context}
            entry={entry}
            others={themes.filter((one) => one !== theme)}
            onChoose={onChoose}
            onMove={(to) => move(entry.row.key, index, to)}
          />
        ))}
      </ul>
    </div>
  )
}
