import { useState } from 'react'
import {
  type ExportedFile,
  exportPlan,
  loadWriter,
  YearRequiredError,
} from '#shared/documents/export/exportPlan.ts'
import { type DownloadRequest, ExportFormat, hasFigures } from '#shared/documents/export/formats.ts'
import { TooManyRowsError } from '#shared/documents/export/rowLimit.ts'
import { isAdopted } from '#shared/record/visibility.ts'
import { exportApi } from '#shared/wire/routes/exports.ts'
import { browserEnglish } from '../../i18n/language.ts'
import { PLUGINS } from '../../plugins/index.ts'
import { loadFrozenSource } from './frozenCopy.ts'
import { loadKeptBudgets } from './keptBudgets.ts'
import { call } from '../../api/call.ts'
import { NetworkError } from '../../api/errors.ts'
import type { Journal } from '../../sync/record/journal.ts'
import type { PlanSession } from '../../sync/planSession.ts'
import { loadNow, prefetch } from '../../lib/prefetch.ts'
import { isInAppBrowser, saveAsFile } from '../../lib/saveAsFile.ts'
import { useMe } from '../../ui/useMe.ts'
import { isOnline } from '../../lib/online.ts'
import { useDiscussion } from './useDiscussion.ts'

// On plain http there is no service worker to keep the libraries for offline use.
for (const format of ExportFormat.options) prefetch(() => loadWriter(format))

export type Finished = {
  kind: 'finished'
  request: DownloadRequest
  file: ExportedFile
  link?: string
  linkError?: unknown
}
export type ExportState =
  | { kind: 'idle' | 'working' | 'year-required' | 'too-many-rows' | 'offline' | 'failed' }
  | Finished

export type Exporter = {
  state: ExportState
  start: (request: DownloadRequest) => Promise<void>
  requestLink: (finished: Finished) => Promise<void>
}

/** Exports this device's copy of the plan, including unsynced changes, or its frozen text. */
export function useExport(session: PlanSession, journal: Journal): Exporter {
  const me = useMe()
  const [state, setState] = useState<ExportState>({ kind: 'idle' })
  const discussion = useDiscussion(journal)

  const requestLink = async (finished: Finished): Promise<void> => {
    setState({ kind: 'working' })
    try {
      const { path } = await call(exportApi.createLink, {
        params: { plan: session.plan },
        body: {
          ...finished.request,
          ...(finished.request.comments && {
            timeZone: new Intl.DateTimeFormat().resolvedOptions().timeZone,
          }),
        },
      })
      setState({ ...finished, link: location.origin + path, linkError: null })
    } catch (linkError) {
      setState({ ...finished, linkError })
    }
  }

  const start = async (chosen: DownloadRequest): Promise<void> => {
    if (state.kind === 'working') return
    const request = { ...chosen, locale: browserEnglish() }
    setState({ kind: 'working' })
    try {
      if ((await loadNow(() => loadWriter(request.format))) === null) return setState({ kind: 'offline' })
      const { stage } = journal.state.get()
      const plugins = request.format === 'xlsx' && !request.report && isAdopted(stage) ? PLUGINS : []
      const sheets = await Promise.all(
        plugins.flatMap((one) => one.sheets?.(me.user.id, session.plan, stage) ?? []),
      )
      const source = {
        id: session.plan,
        doc: session.doc,
        now: new Date(),
        discussion,
        sheets: sheets.flat(),
        kept: hasFigures(request) ? await loadKeptBudgets(me, session) : null,
      }
      const file = await exportPlan(
        { ...source, ...(await loadFrozenSource(session)), loadFile: (hash) => session.files.load(hash) },
        request.format,
        request,
      )
      const finished: Finished = { kind: 'finished', request, file }
      if (isInAppBrowser() && isOnline()) return await requestLink(finished)
      saveAsFile(file.name, file.bytes, file.mediaType)
      setState(finished)
    } catch (cause) {
      if (cause instanceof YearRequiredError) return setState({ kind: 'year-required' })
      if (cause instanceof TooManyRowsError) return setState({ kind: 'too-many-rows' })
      if (cause instanceof NetworkError) return setState({ kind: 'offline' })
      console.error('export:', cause)
      setState({ kind: 'failed' })
    }
  }

  return { state, start, requestLink }
}
