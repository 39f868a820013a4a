import { type RefObject, useState } from 'react'
import { EventId } from '#shared/plan/ids.ts'
import { erasableContentOf, erasableItems, versionsFor, withRepeats } from '#shared/record/erasable.ts'
import { useMessages } from '../../i18n/messages.ts'
import { newId } from '../../lib/newId.ts'
import type { Journal } from '../../sync/record/journal.ts'
import { FormDialog } from '../../ui/Dialog.tsx'
import { Checkbox } from '../../ui/Field.tsx'
import { useMe } from '../../ui/useMe.ts'
import { erasureWords } from './messages.ts'

type Props = {
  journal: Journal
  item: string
  /** Receives focus after erasing, which may remove the dialog's trigger. */
  focusAfter: RefObject<HTMLElement | null>
  onClose: () => void
}

/** A title names a row of the list, so it is erased only on request. */
const isTitle = (field: string): boolean => field.endsWith('.title')

const shown = (values: string[]) => (
  <span className="stack gap-1 grow">
    {values.map((value, index) => (
      <span key={value} className={index > 0 ? 'clamp soft' : 'clamp'}>
        {value}
      </span>
    ))}
  </span>
)

/** Erases an item, or the chosen parts of it. It needs the network, so that its user knows when it is done. */
export default function EraseDialog({ journal, item: key, focusAfter, onClose }: Props) {
  const me = useMe()
  const words = useMessages(erasureWords)
  const [items] = useState(() => erasableItems(journal.history()))
  const item = items.get(key)
  // One id, so that a retry after a lost response succeeds.
  const [id, setId] = useState(newId)
  const { texts, files } = erasableContentOf(item ? versionsFor(item, me.user.id, me.role) : [])
  const [kept, setKept] = useState(() => texts.map(({ field }) => field).filter(isTitle))
  const erased = withRepeats(texts.map(({ field }) => field).filter((field) => !kept.includes(field)))
  const isChosen = (part: string): boolean => erased.includes(part) || !kept.includes(part)
  const choice = (part: string) => ({
    checked: isChosen(part),
    disabled: withRepeats(erased.filter((field) => field !== part)).includes(part),
    onChange(checked: boolean) {
      setKept(checked ? kept.filter((one) => one !== part) : [...kept, part])
      setId(newId())
    },
  })
  const chosen = {
    fields: texts.map(({ field }) => field).filter(isChosen),
    files: files.map(({ hash }) => hash).filter(isChosen),
  }
  const run = async (): Promise<void> => {
    await journal.submit(
      item?.isWhole
        ? { kind: 'erase', event: EventId.parse(key) }
        : { kind: 'content-erased', item: key, ...chosen },
      EventId.parse(id),
    )
    onClose()
    requestAnimationFrame(() => focusAfter.current?.focus())
  }
  if (item === undefined || texts.length + files.length === 0)
    return (
      <FormDialog title={words.title} onClose={onClose}>
        <p>{words.nothingLeft}</p>
      </FormDialog>
    )

  const others = [...items.values()].flatMap((one) => (one === item ? [] : one.versions))
  const isElsewhere = erasableContentOf(others).files.some(({ hash }) => chosen.files.includes(hash))
  const disabled = chosen.fields.length + chosen.files.length === 0
  return (
    <FormDialog title={words.title} action={{ label: words.erase, run, disabled }} onClose={onClose}>
      {item.isWhole ? (
        <p className="box padded">{shown(texts.flatMap(({ values }) => values))}</p>
      ) : (
        <div role="group" aria-label={words.choose} className="box padded stack gap-1">
          {texts.map(({ field, values }) => (
            <Checkbox key={field} label={shown(values)} {...choice(field)} />
          ))}
          {files.map(({ hash, name }) => (
            <Checkbox key={hash} label={shown([name])} {...choice(hash)} />
          ))}
        </div>
      )}
      <p>{words.irreversible}</p>
      <div className="soft">
        {words.remains}
        <ul>
          {!item.isWhole && <li>{words.figures}</li>}
          {isElsewhere && <li className="text-warn">{words.elsewhere}</li>}
          <li>{words.record}</li>
          <li>{words.text}</li>
          <li>{words.copies}</li>
        </ul>
      </div>
    </FormDialog>
  )
}
