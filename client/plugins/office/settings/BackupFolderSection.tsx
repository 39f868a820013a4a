import { type ReactNode, useState } from 'react'
import { commonWords } from '../../../i18n/common.ts'
import { useMessages } from '../../../i18n/messages.ts'
import { Button } from '../../../ui/Button.tsx'
import { Field } from '../../../ui/Field.tsx'
import { BackupSentence } from '../../../features/status/BackupSentence.tsx'
import { Form } from '../../../ui/Form.tsx'
import { settingsWords } from './messages.ts'
import { SettingSection } from './SettingSection.tsx'
import { type SectionProps, useSettingsChange } from './useSettingsChange.tsx'

export function BackupFolderSection({ status, reload }: SectionProps): ReactNode {
  const { backup: words } = useMessages(settingsWords)
  const common = useMessages(commonWords)
  const change = useSettingsChange('backup', reload)
  const [folder, setFolder] = useState<string | null>(null)
  // Once the form has been open, focus returns to the button that it replaced.
  const [wasOpen, setWasOpen] = useState(false)
  const openForm = (): void => {
    setFolder(status.backup.copy === undefined ? '' : status.backupFolder)
    setWasOpen(true)
  }
  const { backup, backupFolder, hasCommittee, now } = status
  if (!hasCommittee) return <SettingSection title={words.title} about={words.nothingYet} />
  return (
    <SettingSection
      title={words.title}
      about={<BackupSentence backup={backup} now={now} isOperator />}
      control={
        <Button disabled={change.isRunning} onClick={() => change.run({})}>
          {words.now}
        </Button>
      }
    >
      {folder === null ? (
        <p className="row">
          <span>{backup.copy === undefined ? words.at(backupFolder) : words.copyAt(backupFolder)}</span>
          <Button variant="link" autoFocus={wasOpen} onClick={openForm}>
            {backup.copy === undefined ? words.addCopy : words.change}
          </Button>
        </p>
      ) : (
        <Form className="stack gap-2" onSubmit={() => change.run({ folder }, () => setFolder(null))}>
          <Field
            label={words.folder}
            required
            autoFocus
            value={folder}
            onFocus={(event) => event.target.select()}
            onChange={setFolder}
          />
          <p className="hint">{words.howToCopy}</p>
          <div className="row">
            <Button type="submit" disabled={change.isRunning}>
              {words.save}
            </Button>
            <Button variant="quiet" onClick={() => setFolder(null)}>
              {common.cancel}
            </Button>
          </div>
        </Form>
      )}
      {change.result?.isShared === true && <p className="note tone-info">{words.shared}</p>}
      {backup.isOnDataDisk && <p className="hint">{words.sameDisk}</p>}
      <p className="settings-progress" role="status">
        {change.isRunning ? words.running : change.isDone && words.done}
      </p>
      {change.note}
    </SettingSection>
  )
}
