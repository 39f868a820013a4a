import { type DragEvent, useEffect, useEffectEvent, useMemo, useRef, useState } from 'react'
import type { PlanId } from '#shared/plan/ids.ts'
import { importLimit } from '#shared/reading/inputs/importLimit.ts'
import { needsReview } from '#shared/questions/questions.ts'
import { isSelectedByDefault, type ReadPart, type ReadParts } from '#shared/writing/import/readParts.ts'
import { commonWords } from '../../i18n/common.ts'
import { Slot } from '../../plugins/Slot.tsx'
import { type ImportProblem, importWords } from './messages.ts'
import { useMessages } from '../../i18n/messages.ts'
import { MAX_IMPORT_BYTES } from '#shared/plan/validation/limits.ts'
import { OriginOffer } from './wordReview/OriginOffer.tsx'
import { ImportOutcome, ImportOutline, type ImportState } from './ImportOutcome.tsx'
import { type Imported, type ImportSource, readImportSource } from './readImportSource.ts'
import { RemovedClutter } from './RemovedClutter.tsx'
import { joinWords } from '../../lib/joinWords.ts'
import { navigate } from '../../lib/router.ts'
import { isRecoveryFile } from '../../sync/holdings/readSavedFile.ts'
import { accountDrafts } from '../../sync/record/accountDrafts.ts'
import { Button } from '../../ui/Button.tsx'
import { Dialog } from '../../ui/Dialog.tsx'
import { Checkbox, TextArea } from '../../ui/Field.tsx'
import { FileButton } from '../../ui/FileButton.tsx'
import { Form } from '../../ui/Form.tsx'
import { type DraftHolder, type FormDraft, useDraft } from '../../ui/useDraft.ts'
import { useMe } from '../../ui/useMe.ts'
import './import.css'

/** Where an import goes: the end of the open plan, after the cursor, or a new plan. */
export type ImportPlace = 'end' | 'cursor' | 'new'

type ImportDialogProps = {
  /** The open plan, if any. */
  plan?: PlanId
  /** Keeps the pasted text as a draft. Defaults to the account's drafts. */
  journal?: DraftHolder
  /** A plan that has begun is also offered as the next one's draft. */
  isLastYears?: boolean
  onClose: () => void
  /** If several plans were chosen, each becomes a new plan. One that leaves something to decide opens at its `/table`. */
  onImport: (plans: readonly Imported[], place: ImportPlace, page: '' | '/table') => void
  /** The destinations on offer. The first is the default. */
  places?: readonly ImportPlace[]
}

/** Imports a plan from pasted text or a file, with a preview of what was recognised. */
export function ImportDialog({ journal, ...props }: ImportDialogProps) {
  const words = useMessages(importWords)
  const { user } = useMe()
  const typed = useDraft(journal ?? accountDrafts(user.id), {
    name: 'import',
    label: words.title,
    initial: '',
    words: joinWords,
  })
  const onClose = typed.closing(props.onClose)
  return (
    <Dialog
      help="import"
      className="import-dialog"
      closeButton="none"
      title={words.title}
      description={words.intro}
      onClose={onClose}
    >
      <ImportForm {...props} typed={typed} onClose={onClose} />
    </Dialog>
  )
}

/** `file` is the file's name, or null for pasted text. */
type Source = ImportSource & { file: string | null }
const pasted = (text: string): Source => ({ kind: 'text', text, file: null, withoutClutter: true })
const HAS_FONTS = /\.(?:docx?|wps|html?)$/iu
const EMPTY_SOURCE = pasted('')
/** A text with more UTF-16 units than this is certainly over the byte limit. */
const MAX_PASTE_LENGTH = MAX_IMPORT_BYTES
const DEBOUNCE_MS = 200

type FormProps = ImportDialogProps & { typed: FormDraft<string> }

function ImportForm({ plan, isLastYears = false, typed, onClose, onImport, places = [] }: FormProps) {
  const words = useMessages(importWords)
  const common = useMessages(commonWords)
  const [given, setGiven] = useState<Source | null>(null)
  const source = useMemo(() => given ?? pasted(typed.value), [given, typed.value])
  const setSource = (next: Source): void => {
    setGiven(next)
    typed.set(next.kind === 'text' ? next.text : '')
  }
  const [outcome, setOutcome] = useState<ImportState>({ kind: 'none' })
  const [place, setPlace] = useState<ImportPlace>(places[0] ?? 'new')
  const [chosen, setChosen] = useState<readonly ReadPart[]>([])
  const [clutter, setClutter] = useState<readonly string[]>([])
  const [tag, setTag] = useState<string>()
  const [dropping, setDropping] = useState(false)
  const isWholePlan = outcome.kind === 'read' && chosen.length === 1 && place === 'new'
  const replacement = useRef<() => Imported | undefined>(null)
  const refuse = (why: ImportProblem): void => {
    // Most errors advise pasting the text instead, so show the text area again.
    setSource(EMPTY_SOURCE)
    setOutcome({ kind: 'problem', why })
  }
  const onUnreadable = useEffectEvent(refuse)

  useEffect(() => {
    if (source.kind === 'text' && source.text.trim() === '') return undefined
    const abort = new AbortController()
    const timer = setTimeout(
      () => {
        setOutcome({ kind: source.kind === 'file' ? 'opening' : 'reading' })
        readImportSource(source, abort.signal, () => setOutcome({ kind: 'reading' })).then(
          (result) => {
            if (abort.signal.aborted) return
            if (result.ok) {
              setOutcome({ kind: 'read', read: result.read })
              setChosen(result.read.parts.filter(isSelectedByDefault))
              setTag(result.planTag)
              setClutter(result.read.clutter)
            } else onUnreadable(result.why)
          },
          (cause: unknown) => {
            if (abort.signal.aborted) return
            console.error('reading an import failed', cause)
            onUnreadable('failed')
          },
        )
      },
      source.file === null ? DEBOUNCE_MS : 0,
    )
    return () => {
      clearTimeout(timer)
      abort.abort()
    }
  }, [source])

  const changeSource = (next: Source): void => {
    setSource(next)
    setOutcome({ kind: 'none' })
    setChosen([])
    setClutter([])
  }
  const openFile = async (file: File): Promise<void> => {
    if (await isRecoveryFile(file)) navigate('/device', { state: file })
    else if (file.size > importLimit(file.name)) refuse('too-large')
    else
      changeSource({
        kind: 'file',
        bytes: new Uint8Array(await file.arrayBuffer()),
        file: file.name,
        withoutClutter: true,
      })
  }
  const open = (file: File | undefined): void => {
    if (file === undefined) return
    openFile(file).catch((cause: unknown) => {
      // The file was removed or locked after it was chosen.
      console.error('opening a file failed', cause)
      setOutcome({ kind: 'problem', why: 'failed' })
    })
  }
  const drop = (event: DragEvent): void => {
    event.preventDefault()
    setDropping(false)
    const { files } = event.dataTransfer
    const text = event.dataTransfer.getData('text/plain')
    if (files.length > 0) open(files[0])
    else if (!rejectIfTooLong(text) && text !== '') changeSource(pasted(text))
  }
  // Pasting hundreds of millions of characters into a text area crashes the page.
  const rejectIfTooLong = (text: string): boolean => {
    if (text.length <= MAX_PASTE_LENGTH) return false
    refuse('too-large')
    return true
  }
  const upload =
    source.kind === 'file' && outcome.kind === 'read'
      ? { name: source.file, bytes: source.bytes, omitted: outcome.read.omitted, tag }
      : null

  return (
    <Form
      className={dropping ? 'stack import-dropping' : 'stack'}
      onDragOver={(event) => {
        event.preventDefault()
        setDropping(true)
      }}
      onDragLeave={() => setDropping(false)}
      onDrop={drop}
      onSubmit={() => {
        const draft = replacement.current?.()
        if (chosen.length === 0) return
        const plans = draft ? [draft] : chosen
        const isOpen = plans.length === 1 && plans.some((one) => needsReview(one))
        onImport(plans, chosen.length > 1 ? 'new' : place, isOpen ? '/table' : '')
        typed.discard()
      }}
    >
      {source.kind === 'text' ? (
        <TextArea
          label={words.paste}
          rows={6}
          value={source.text}
          placeholder={words.placeholder}
          onPaste={(event) => {
            if (rejectIfTooLong(event.clipboardData.getData('text/plain'))) event.preventDefault()
          }}
          onChange={(text) => changeSource(pasted(text))}
        />
      ) : (
        <p className="row">
          {words.file(source.file ?? '', outcome.kind === 'read' ? characterCount(outcome.read) : null)}
          <Button small onClick={() => changeSource(EMPTY_SOURCE)}>
            {words.another}
          </Button>
        </p>
      )}
      <p className="row">
        <FileButton
          small
          accept=".txt,.md,.markdown,text/plain,text/markdown,.json,application/json,.docx,.doc,.wps,.xlsx,.xls,.et,.csv,.tsv,.html,.htm,.pdf,.ofd,.gongni-recovery"
          onFiles={([file]) => open(file)}
        >
          {words.open}
        </FileButton>
        <span className="hint import-drop">{words.drop}</span>
      </p>
      <OriginOffer plan={plan} upload={upload} onClose={onClose}>
        <ImportOutcome
          outcome={outcome}
          chosen={chosen}
          onChoose={setChosen}
          onStop={source.kind === 'file' ? () => changeSource(EMPTY_SOURCE) : null}
          onChange={(read) => setOutcome({ kind: 'read', read })}
        />
        {outcome.kind === 'read' && HAS_FONTS.test(source.file ?? '') && (
          <p className="hint">{words.fonts}</p>
        )}
        <RemovedClutter
          lines={clutter}
          isRemoved={source.withoutClutter}
          onToggle={() => {
            setSource({ ...source, withoutClutter: !source.withoutClutter })
            setOutcome({ kind: 'reading' })
            setChosen([])
          }}
        />
        {places.length > 0 && chosen.length <= 1 && (
          <fieldset className="row compact">
            <legend>{words.where}</legend>
            {places.map((one) => (
              <Checkbox
                key={one}
                label={words.places[one]}
                type="radio"
                name="import-place"
                checked={place === one}
                onChange={() => setPlace(one)}
              />
            ))}
          </fieldset>
        )}
        <Slot
          name="importOptions"
          part={isWholePlan ? chosen[0] : undefined}
          isLastYears={isLastYears}
          replacement={replacement}
        />
        <ImportOutline outcome={outcome} />
        <div className="dialog-footer">
          <Button onClick={onClose}>{common.cancel}</Button>
          <Button type="submit" variant="primary" disabled={outcome.kind !== 'read' || chosen.length === 0}>
            {chosen.length > 1 ? words.importSeveral(chosen.length) : words.import}
          </Button>
        </div>
      </OriginOffer>
    </Form>
  )
}

const characterCount = ({ parts }: ReadParts): number => parts.reduce((sum, part) => sum + part.characters, 0)
