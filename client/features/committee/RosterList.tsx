import { type FormEvent, useRef, useState } from 'react'
import type { MemberRow } from '../../../shared/wire/api.ts'
import { memberApi } from '../../../shared/wire/routes/members.ts'
import { call } from '../../api/call.ts'
import { useMessages } from '../../i18n/messages.ts'
import { peopleWords } from '../share/messages/people.ts'
import type { Change } from '../../ui/change.ts'
import { Button } from '../../ui/Button.tsx'
import { TextArea } from '../../ui/Field.tsx'

type RosterListProps = {
  /** The names that nobody has claimed. */
  free: readonly MemberRow[]
  change: Change
  onError: (error: unknown) => void
}

/** Names that the chair writes beforehand, and those of them that still wait for their person. */
export function RosterList({ free, change, onError }: RosterListProps) {
  const words = useMessages(peopleWords)
  const heading = useRef<HTMLHeadingElement>(null)
  const [text, setText] = useState('')
  const [known, setKnown] = useState(0)
  const names = text
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => line !== '')
  const add = (event: FormEvent): void => {
    event.preventDefault()
    if (names.length === 0) return
    change(call(memberApi.addToRoster, { body: { names } })).then((added) => {
      setText('')
      setKnown(names.length - added.length)
    }, onError)
  }
  return (
    <section>
      <h2 ref={heading} tabIndex={-1}>
        {words.roster}
      </h2>
      <p>{words.rosterIntro}</p>
      <form onSubmit={add}>
        <TextArea label={words.rosterNames} rows={3} value={text} onChange={setText} />
        <Button type="submit">{words.rosterAdd}</Button>
      </form>
      {known > 0 && (
        <p className="soft" role="status">
          {words.rosterKnown(known)}
        </p>
      )}
      <ul className="list rows">
        {free.map((member) => (
          <li key={member.id}>
            <span>{member.name}</span>
            <span className="soft">{words.unclaimed}</span>
            <Button
              className="push"
              aria-label={words.dropName(member.name)}
              onClick={() => {
                // The button goes with its line.
                heading.current?.focus()
                change(call(memberApi.remove, { params: { user: member.id } })).catch(onError)
              }}
            >
              {words.drop}
            </Button>
          </li>
        ))}
      </ul>
    </section>
  )
}
