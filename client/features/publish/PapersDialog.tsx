import { zipSync } from 'fflate'
import { useState } from 'react'
import { freeze } from '../../../shared/adoption/freeze.ts'
import type { Round } from '../../../shared/adoption/rounds.ts'
import { MAX_VOTERS } from '../../../shared/adoption/rule.ts'
import { writeDocx } from '../../../shared/export/docx/writeDocx.ts'
import { exportFileName, MEDIA_TYPES } from '../../../shared/export/formats.ts'
import { type PaperKind, paperKinds, type PaperSource, renderPaper } from '../../../shared/papers/papers.ts'
import { PAPER_WORDS } from '../../../shared/papers/words.ts'
import { mayWrite } from '../../../shared/record/permissions.ts'
import { renderDocument } from '../../../shared/render/render.ts'
import { adoptionApi } from '../../../shared/wire/routes/adoption.ts'
import { memberApi } from '../../../shared/wire/routes/members.ts'
import { call } from '../../api/call.ts'
import { useMessages } from '../../i18n/messages.ts'
import { paperWords } from './messages.ts'
import { saveAsFile } from '../../lib/saveAsFile.ts'
import { useServerData } from '../../ui/useServerData.ts'
import { SaveStatus } from './SaveStatus.tsx'
import { useTask } from '../../ui/useTask.ts'
import { useMe } from '../../ui/useMe.ts'
import { Button } from '../../ui/Button.tsx'
import { Dialog } from '../../ui/Dialog.tsx'
import { Field, TextArea } from '../../ui/Field.tsx'
import type { DialogProps } from './props.ts'

async function writePaper(kind: PaperKind, source: PaperSource): Promise<[name: string, bytes: Uint8Array]> {
  const paper = renderPaper(kind, source)
  return [exportFileName(paper.title, 'docx'), await writeDocx(paper)]
}

/** The round's roster. Without one, the chair and members, unless their number shows that others voted. */
function useDefaultNames(round: Round | null): string[] {
  const roster = round?.roster ?? []
  const { data = [] } = useServerData(roster.length > 0 ? null : 'members', () => call(memberApi.list))
  const writers = data.filter(({ role }) => mayWrite(role, 'draft'))
  return (round === null || round.eligible === writers.length ? writers : roster).map(({ name }) => name)
}

/** Writes the papers on this device, so it works offline. `round` is null for a draft. */
export default function PapersDialog({ session, round, onClose }: DialogProps<Round | null>) {
  const me = useMe()
  const words = useMessages(paperWords)
  const { kinds } = useMessages(PAPER_WORDS)
  const task = useTask<string>()
  const [meeting, setMeeting] = useState('')
  const [typedNames, setNames] = useState<string | null>(null)
  const defaultNames = useDefaultNames(round)
  const names = typedNames ?? defaultNames.join('\n')
  const isAdopted = round?.status === 'adopted'
  const info = useServerData(isAdopted ? `seal ${round.end?.at}` : null, () =>
    call(adoptionApi.info, { params: { plan: session.plan } }),
  )
  const key = info.data?.seal?.key ?? null

  const save = async (kind: PaperKind | 'all'): Promise<string> => {
    const source: PaperSource = {
      ...renderDocument(session.doc),
      committee: me.committee.name,
      meeting: round?.meeting ?? meeting.trim(),
      names: names
        .split(/[\n、，]/u)
        .flatMap((name) => name.trim() || [])
        .slice(0, MAX_VOTERS),
      fingerprint: (round ?? freeze(session.doc)).fingerprint,
      round,
      key,
    }
    if (kind !== 'all') {
      const [name, bytes] = await writePaper(kind, source)
      saveAsFile(name, new Uint8Array(bytes), MEDIA_TYPES.docx)
      return name
    }
    const files = await Promise.all(paperKinds(round).map((each) => writePaper(each, source)))
    const name = exportFileName(`${words.title} ${source.title ?? ''}`, 'zip')
    saveAsFile(name, new Uint8Array(zipSync(Object.fromEntries(files))), 'application/zip')
    return name
  }
  const button = (kind: PaperKind | 'all') => (
    <Button
      key={kind}
      variant={kind === 'all' ? 'primary' : 'secondary'}
      disabled={info.isLoading}
      onClick={() => task.run(() => save(kind))}
    >
      {kind === 'all' ? words.all : kinds[kind]}
    </Button>
  )

  return (
    <Dialog dismissible={false} title={words.title} onClose={onClose}>
      <p className="soft">{words.intro}</p>
      {round === null && (
        <>
          <p className="warning-note">{words.draft}</p>
          <Field label={words.meeting} value={meeting} onChange={setMeeting} />
        </>
      )}
      {!round?.roster.length && <TextArea label={words.names} rows={5} value={names} onChange={setNames} />}
      {isAdopted && key === null && !info.isLoading && <p className="warning-note">{words.noKey}</p>}
      <div className="row spaced">{paperKinds(round).map(button)}</div>
      {button('all')}
      <SaveStatus task={task} />
    </Dialog>
  )
}
