import { type FormEvent, useState } from 'react'
import { ListedRole, memberApi } from '#shared/wire/routes/members.ts'
import { call } from '../../api/call.ts'
import { commonWords } from '../../i18n/common.ts'
import { useMessages } from '../../i18n/messages.ts'
import { peopleWords } from '../share/messages/people.ts'
import type { Change } from '../../ui/change.ts'
import { Button } from '../../ui/Button.tsx'
import { TextArea } from '../../ui/Field.tsx'
import { optionsOf, Select } from '../../ui/Select.tsx'

export type Actions = { change: Change; onError: (error: unknown) => void }

/** Adds people who have not joined yet. */
export function RosterForm({ change, onError }: Actions) {
  const words = useMessages(peopleWords)
  const common = useMessages(commonWords)
  const [text, setText] = useState('')
  const [role, setRole] = useState<ListedRole>('delegate')
  const [known, setKnown] = useState(0)
  const names = text.split('\n').flatMap((line) => line.trim() || [])
  const add = (event: FormEvent): void => {
    event.preventDefault()
    if (names.length === 0) return
    change(call(memberApi.addToRoster, { body: { names, role } })).then((added) => {
      setText('')
      setKnown(names.length - added.length)
    }, onError)
  }
  return (
    <form className="stack gap-2" onSubmit={add}>
      <TextArea label={words.rosterNames} rows={2} value={text} onChange={setText} />
      <div className="row">
        <Select
          className="select compact"
          label={words.rosterRole}
          options={optionsOf(ListedRole.options, (one) => common.role[one])}
          value={role}
          onChange={setRole}
        />
        <Button type="submit">{words.rosterAdd}</Button>
      </div>
      <p className="hint" role="status">
        {known > 0 ? words.rosterKnown(known) : words.rosterIntro}
      </p>
    </form>
  )
}
