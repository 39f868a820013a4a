import { useState } from 'react'
import { MAX_NAME_LENGTH } from '#shared/plan/validation/limits.ts'
import type { MemberRow } from '#shared/wire/api.ts'
import { memberApi } from '#shared/wire/routes/members.ts'
import { call } from '../../api/call.ts'
import { useMessages } from '../../i18n/messages.ts'
import { Button } from '../../ui/Button.tsx'
import { FormDialog } from '../../ui/Dialog.tsx'
import { Field } from '../../ui/Field.tsx'
import { useMe } from '../../ui/useMe.ts'
import { committeeWords } from './messages/committee.ts'

type Props = { name: string; onRename: (name: string) => Promise<unknown>; onClose: () => void }

export function RenameDialog({ name, onRename, onClose }: Props) {
  const words = useMessages(committeeWords)
  const [typed, setTyped] = useState(name)
  const run = async (): Promise<void> => {
    await onRename(typed)
    onClose()
  }
  return (
    <FormDialog
      title={words.renameAsk(name)}
      action={{ label: words.rename, run, disabled: typed.trim() === '' }}
      onClose={onClose}
    >
      <Field label={words.newName} value={typed} maxLength={MAX_NAME_LENGTH} onChange={setTyped} />
      <p className="soft">{words.renameBody}</p>
    </FormDialog>
  )
}

/** Renames the committee, or the chair themself. The app reads both names when it loads. */
export function RenameButton({ self }: { self?: MemberRow }) {
  const words = useMessages(committeeWords)
  const { committee } = useMe()
  const [isOpen, setOpen] = useState(false)
  const rename = async (name: string): Promise<void> => {
    await (self
      ? call(memberApi.rename, { params: { user: self.id }, body: { name } })
      : call(memberApi.renameCommittee, { body: { name } }))
    location.reload()
  }
  const { name } = self ?? committee
  return (
    <>
      <Button variant="quiet" aria-label={words.renameAsk(name)} onClick={() => setOpen(true)}>
        {words.rename}
      </Button>
      {isOpen && <RenameDialog name={name} onRename={rename} onClose={() => setOpen(false)} />}
    </>
  )
}
