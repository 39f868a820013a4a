import { type ReactNode, useState } from 'react'
import type { RobotFailure } from '#shared/record/reminders/robot.ts'
import { MAX_ROBOT_ADDRESS_LENGTH, reminderApi } from '#shared/plugins/robots/routes.ts'
import { call } from '../../api/call.ts'
import { useLanguage } from '../../i18n/language.ts'
import { useMessages } from '../../i18n/messages.ts'
import { FormDialog } from '../../ui/Dialog.tsx'
import { Field } from '../../ui/Field.tsx'
import { SelectField } from '../../ui/Select.tsx'
import { FailureNote } from './FailureNote.tsx'
import { reminderWords } from './messages.ts'
import { defaultTimeZone, timeZoneOptions } from './timeZones.ts'

const SECRET_FIELD = { autoComplete: 'off', spellCheck: false, maxLength: MAX_ROBOT_ADDRESS_LENGTH }

type Props = { timeZone: string | undefined; onConnected: () => void; onClose: () => void }

/** 发送测试 also saves the robot, if the message arrives. */
export function RobotDialog({ timeZone: stored, onConnected, onClose }: Props): ReactNode {
  const words = useMessages(reminderWords)
  const lang = useLanguage()
  const [address, setAddress] = useState('')
  const [secret, setSecret] = useState('')
  const [timeZone, setTimeZone] = useState(stored ?? defaultTimeZone)
  const [failure, setFailure] = useState<RobotFailure | null>(null)
  const run = async (): Promise<void> => {
    setFailure(null)
    const result = await call(reminderApi.connect, { body: { address, secret, lang, timeZone } })
    if (result.failure === null) onConnected()
    else setFailure(result.failure)
  }
  return (
    <FormDialog
      help="reminders"
      title={stored === undefined ? words.add : words.replace}
      action={{ label: words.test, run }}
      footer={<FailureNote failure={failure} />}
      onClose={onClose}
    >
      <p>{words.howTo}</p>
      <Field
        {...SECRET_FIELD}
        label={words.address}
        required
        inputMode="url"
        value={address}
        onChange={setAddress}
      />
      <Field {...SECRET_FIELD} label={words.secret} value={secret} onChange={setSecret} />
      <SelectField
        label={words.timeZone}
        options={timeZoneOptions(timeZone, lang)}
        value={timeZone}
        onChange={setTimeZone}
      />
      <p className="soft">{words.rules}</p>
    </FormDialog>
  )
}
