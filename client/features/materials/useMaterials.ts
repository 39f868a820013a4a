import { useEffect, useEffectEvent, useState, useSyncExternalStore } from 'react'
import type { ExportedFile } from '#shared/documents/export/exportPlan.ts'
import type { DownloadRequest } from '#shared/documents/export/formats.ts'
import { hasTasks } from '#shared/documents/papers/hasTasks.ts'
import {
  chooseMaterials,
  listMaterials,
  type Material,
  type MaterialsRequest,
  type MaterialsState,
} from '#shared/documents/papers/materials.ts'
import { usualBody } from '#shared/record/adoption/bodies.ts'
import { withBody } from '#shared/record/meeting.ts'
import { adoptionApi } from '#shared/wire/routes/adoption.ts'
import { exportApi } from '#shared/wire/routes/exports.ts'
import { call } from '../../api/call.ts'
import { NetworkError } from '../../api/errors.ts'
import { browserEnglish } from '../../i18n/language.ts'
import { today } from '../../lib/dates.ts'
import { loadNow, prefetch } from '../../lib/prefetch.ts'
import { clearNavigationState, useCameWith } from '../../lib/router.ts'
import { isInAppBrowser, saveAsFile } from '../../lib/saveAsFile.ts'
import { PLUGINS } from '../../plugins/index.ts'
import type { PluginFile } from '../../plugins/types.ts'
import type { PlanSession } from '../../sync/planSession.ts'
import type { DocReading } from '../../ui/useDocReading.ts'
import { useMe } from '../../ui/useMe.ts'
import { useServerData } from '../../ui/useServerData.ts'
import { type AsyncTask, useTask } from '../../ui/useTask.ts'
import { usePaperLang } from '../adoption/details/usePaperLang.ts'
import { exportFile } from '../export/exportFile.ts'
import { lastOptions } from '../export/planFile.ts'
import { useDiscussion } from '../export/useDiscussion.ts'
import { isOnline } from '../../lib/online.ts'

const loadWriter = () => import('./materialsFile.ts')
prefetch(loadWriter)
const loadBinder = PLUGINS.find(({ binder }) => binder)?.binder

export type MaterialsChoice = Pick<MaterialsRequest, 'kind' | 'round' | 'format'>
export type Saved = {
  file: Pick<ExportedFile, 'name' | 'losses'> & { missing?: Material[] }
  /** Asks the server for the same file. */
  request: DownloadRequest | { materials: MaterialsRequest }
  link?: string
  linkError?: unknown
}

export type Materials = {
  state: MaterialsState
  materials: Material[]
  task: AsyncTask<Saved>
  /** While the binder is written: the photo's position and their number. */
  photo: [number, number] | null
  download: (choice: MaterialsChoice) => void
  exportAs: (request: DownloadRequest) => void
  downloadPluginFile: (file: PluginFile) => void
  /** For a browser that did not save the file. */
  requestLink: (saved: Saved) => void
}

export function useMaterials(session: PlanSession, reading: DocReading): Materials {
  const me = useMe()
  const { plan, journal } = session
  const state = useSyncExternalStore(journal.state.subscribe, journal.state.get)
  const body = usualBody(usePaperLang())
  const discussion = useDiscussion(journal)
  const task = useTask<Saved>()
  const [photo, setPhoto] = useState<Materials['photo']>(null)
  const loadInfo = () => call(adoptionApi.info, { params: { plan } })
  const info = useServerData('adoption', loadInfo)
  const recorded = state.rounds.at(-1)?.amends?.plan ?? null
  const showsTasks = hasTasks(session.doc, reading.plan)
  const listFor = (isAmendment: boolean): Material[] =>
    listMaterials(state, me, isAmendment).filter(
      ({ kind, isSpare }) =>
        !isSpare &&
        // The key that could sign a recovered plan's bundle is lost.
        (kind !== 'bundle' || !info.data?.seal?.recovered) &&
        (kind !== 'comparison' || !info.data?.isOriginalHidden) &&
        (kind !== 'tasks' || showsTasks) &&
        (kind !== 'binder' || loadBinder),
    )

  const withLink = (saved: Saved): Promise<Saved> =>
    call(exportApi.createLink, { params: { plan }, body: saved.request }).then(
      ({ path }) => ({ ...saved, link: location.origin + path, linkError: null }),
      (linkError: unknown) => ({ ...saved, linkError }),
    )

  const deliver = async (file: ExportedFile, request: Saved['request']): Promise<Saved> => {
    if (isInAppBrowser() && isOnline()) return withLink({ file, request })
    saveAsFile(file.name, file.bytes, file.mediaType)
    return { file, request }
  }

  const saveExport = async (chosen: DownloadRequest): Promise<Saved> => {
    const request = { ...chosen, locale: browserEnglish() }
    const timeZone =
      chosen.comments || chosen.internalComments
        ? new Intl.DateTimeFormat().resolvedOptions().timeZone
        : undefined
    return deliver(await exportFile(me, session, discussion, request), { ...request, timeZone })
  }

  const save = async (choice: MaterialsChoice): Promise<Saved> => {
    if (choice.kind === 'binder' && loadBinder) {
      const writer = await loadNow(loadBinder)
      if (writer === null) throw new NetworkError()
      const materials = { ...choice, today: today() }
      const saved = { file: await writer.describeBinder(session), request: { materials } }
      if (isInAppBrowser()) return withLink(saved)
      const { blob, losses } = await writer
        .binderFile(plan, materials, setPhoto)
        .finally(() => setPhoto(null))
      saveAsFile(saved.file.name, blob, blob.type)
      return { ...saved, file: { ...saved.file, losses } }
    }
    const writer = await loadNow(loadWriter)
    if (writer === null) throw new NetworkError()
    // A quick click can come before the page knows whether this is an amendment.
    const original =
      recorded ?? (info.isLoading ? await loadInfo().catch(() => null) : info.data)?.amends ?? null
    const { letterhead, documentNumber } = lastOptions.get(plan) ?? {}
    const request: MaterialsRequest = {
      ...choice,
      letterhead,
      documentNumber,
      today: today(),
      locale: browserEnglish(),
    }
    const context = {
      me,
      session,
      state,
      discussion,
      committee: me.committee.name,
      formerNames: me.formerNames,
      original,
    }
    const file = await writer.materialsFile(
      context,
      chooseMaterials(listFor(original !== null), request),
      request,
    )
    return deliver(file, { materials: request })
  }

  const run = (write: () => Promise<Saved>): void =>
    task.run(() =>
      write().catch((cause: unknown) => {
        console.warn('download:', cause)
        throw cause
      }),
    )

  // The papers name who commented, so a zip that was asked for on the way here waits for the names.
  const hasNames = discussion.threads.every((thread) => discussion.byline(thread).author !== '')
  const wantsAll = useCameWith('download') && hasNames
  const wantsAdopted = useCameWith('adopted')
  const isAsked = (wantsAll || wantsAdopted) && !task.isRunning
  const downloadAsked = useEffectEvent(() =>
    run(() =>
      wantsAll
        ? save({})
        : saveExport({ ...lastOptions.get(plan), format: 'docx', comments: false, internalComments: false }),
    ),
  )
  useEffect(() => {
    if (!isAsked) return
    clearNavigationState()
    downloadAsked()
  }, [isAsked])

  return {
    state: withBody(state, body),
    materials: listFor(Boolean(recorded ?? info.data?.amends)),
    task,
    photo,
    download: (choice) => run(() => save(choice)),
    exportAs: (request) => run(() => saveExport(request)),
    downloadPluginFile: ({ write, request }) => run(async () => deliver(await write(), request)),
    requestLink: (saved) => task.run(() => withLink(saved)),
  }
}
