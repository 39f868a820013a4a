import { type MouseEvent, useState } from 'react'
import {
  Attachment,
  downloadName,
  FileError,
  isImageType,
  MAX_FILE_NAME_LENGTH,
} from '#shared/plan/files/file.ts'
import type { PreparedFile } from '#shared/plan/files/prepareFile.ts'
import { mayReadFiles } from '#shared/record/audience.ts'
import { type Audience, MAX_ATTACHMENTS } from '#shared/record/progress/events.ts'
import { ATTACHMENT_ACCEPT, readUpload } from '../../../../ui/files/readUpload.ts'
import { useFileUrl } from '../../../../ui/files/useFileUrl.ts'
import { fileWords } from '../../../../ui/files/messages.ts'
import { Button } from '../../../../ui/Button.tsx'
import { isInAppBrowser } from '../../../../lib/saveAsFile.ts'
import { useMessages } from '../../../../i18n/messages.ts'
import type { PlanFiles } from '../../../../sync/files/planFiles.ts'
import { useMe } from '../../../../ui/useMe.ts'
import { erasureWords } from '../../../../features/erasure/messages.ts'
import { ErrorText } from '../../../../ui/ErrorNote.tsx'
import { FileButton } from '../../../../ui/FileButton.tsx'
import { useWords } from '../useWords.ts'

/** `upload` is the content of a file that is not stored yet. */
export type Picked = Attachment & { upload?: PreparedFile }

type FieldProps = {
  files: Picked[]
  isBusy: boolean
  onBusy: (isBusy: boolean) => void
  onChange: (files: Picked[]) => void
}

/** Checks files as they are picked. A bad one is named and left out; the rest of the form is untouched. */
export function AttachmentField({ files, isBusy, onBusy, onChange }: FieldProps) {
  const { words } = useWords()
  const { notAdded, problems } = useMessages(fileWords)
  const [errors, setErrors] = useState<string[]>([])
  const add = async (picked: File[]): Promise<void> => {
    onBusy(true)
    const accepted = new Map(files.map((file) => [file.hash, file]))
    const failures = new Set<string>()
    for (const file of picked) {
      const name = file.name.slice(0, MAX_FILE_NAME_LENGTH)
      try {
        const upload = await readUpload(file, 'any')
        if (accepted.size < MAX_ATTACHMENTS)
          accepted.set(upload.hash, { ...Attachment.parse({ ...upload, name }), upload })
        else failures.add(`${notAdded(name)} ${words.tooManyFiles(MAX_ATTACHMENTS)}`)
      } catch (error) {
        failures.add(`${notAdded(name)} ${problems[error instanceof FileError ? error.problem : 'damaged']}`)
      }
    }
    setErrors([...failures])
    onChange([...accepted.values()])
    onBusy(false)
  }
  return (
    <fieldset aria-busy={isBusy}>
      {errors.map((error) => (
        <ErrorText key={error}>{error}</ErrorText>
      ))}
      <FileButton
        multiple
        accept={ATTACHMENT_ACCEPT}
        aria-disabled={isBusy}
        onFiles={(picked) => void add(picked)}
      >
        {words.attach}
      </FileButton>
      {files.map((file) => (
        <p key={file.hash} className="row">
          {file.name}
          <Button
            variant="link"
            disabled={isBusy}
            aria-label={`${words.remove} ${file.name}`}
            onClick={() => onChange(files.filter((one) => one !== file))}
          >
            {words.remove}
          </Button>
        </p>
      ))}
    </fieldset>
  )
}

/** The link is the server's, because in-app browsers save no blob. Others save this device's copy, also offline. */
function StoredFile({ files, file: { hash, name, type } }: { files: PlanFiles; file: Attachment }) {
  const { words, terms } = useWords()
  const url = useFileUrl(files, hash)
  if (!url) return <span>{url === null ? terms.noted(name, words.fileUnavailable) : name}</span>
  const saveCopy = (event: MouseEvent): void => {
    if (isInAppBrowser()) return
    event.preventDefault()
    Object.assign(document.createElement('a'), { href: url, download: downloadName(name, type) }).click()
  }
  return (
    <a href={files.address(hash, name)} download={downloadName(name, type)} onClick={saveCopy}>
      {isImageType(type) ? <img src={url} alt={name} /> : name}
    </a>
  )
}

type ListProps = { files: PlanFiles; attachments: Attachment[]; audience: Audience | undefined }

/** Downloads nothing until it is opened, because a list of reports can hold many large photos. */
export function AttachmentList({ files, attachments, audience }: ListProps) {
  const { restricted } = useMessages(erasureWords)
  const mayOpen = mayReadFiles(useMe().role, { audience })
  const { words, terms } = useWords()
  const [isOpen, setOpen] = useState(false)
  return (
    <details className="report-files" onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary>{terms.noted(terms.column.files, String(attachments.length))}</summary>
      <div className="row">
        {isOpen &&
          mayOpen &&
          attachments.map((file) => <StoredFile key={file.hash} files={files} file={file} />)}
      </div>
      {audience === 'writers' && <p className="hint">{restricted}</p>}
      {mayOpen && isInAppBrowser() && <p className="hint">{words.openInBrowser}</p>}
    </details>
  )
}
