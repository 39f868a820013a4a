/** Writes the papers on this device, so that all but the server's parts work offline. */
import type { Discussion } from '#shared/documents/export/discussion.ts'
import { BUNDLE_MEDIA_TYPE } from '#shared/documents/export/formats.ts'
import {
  type Material,
  type MaterialKind,
  type MaterialsRequest,
  type MaterialsState,
  pastRounds,
} from '#shared/documents/papers/materials.ts'
import { type MaterialsFile, writeMaterials } from '#shared/documents/papers/writeMaterials.ts'
import type { EventId, PlanId } from '#shared/plan/ids.ts'
import type { FormerName } from '#shared/record/adoption/formerNames.ts'
import { freeze } from '#shared/record/adoption/freeze.ts'
import { parseFrozen } from '#shared/record/adoption/frozen.ts'
import type { Me } from '#shared/wire/api.ts'
import { routeUrl } from '#shared/wire/route.ts'
import { adoptionApi } from '#shared/wire/routes/adoption.ts'
import { memberApi } from '#shared/wire/routes/members.ts'
import { publishingApi } from '#shared/wire/routes/publishing.ts'
import { call } from '../../api/call.ts'
import { ResponseError, NetworkError } from '../../api/errors.ts'
import { request as fetchBytes } from '../../api/request.ts'
import type { PlanSession } from '../../sync/planSession.ts'
import { loadFrozenSource } from '../export/frozenCopy.ts'
import { loadKeptBudgets } from '../export/keptBudgets.ts'
import { newSealing } from '../export/sealing.ts'

export type MaterialsContext = {
  me: Me
  session: PlanSession
  state: MaterialsState
  discussion: Discussion
  committee: string
  formerNames: FormerName[] | undefined
  /** The adopted plan that this one amends. */
  original: PlanId | null
}

const fetchBundle = (plan: PlanId): Promise<string> =>
  fetchBytes(routeUrl(publishingApi.bundle, { plan }), {}, undefined, (bytes, type) => {
    if (type !== BUNDLE_MEDIA_TYPE) throw new TypeError('unexpected content type')
    return new TextDecoder().decode(bytes)
  })

/** From the device's text if that is unchanged, else from the server's copy. Offline, such a round is left out. */
async function loadPastTitles(
  { plan, doc }: PlanSession,
  materials: readonly Material[],
): Promise<Map<EventId, string | null>> {
  const titles = new Map<EventId, string | null>()
  for (const { id: round, fingerprint } of pastRounds(materials))
    try {
      const local = freeze(doc, fingerprint)
      const { canonical } =
        local.fingerprint === fingerprint
          ? local
          : await call(adoptionApi.frozen, { params: { plan }, query: { round } })
      titles.set(round, parseFrozen(canonical).document.title)
    } catch (error) {
      if (error instanceof ResponseError && error.code === 'not-found') titles.set(round, null)
      else if (!(error instanceof NetworkError)) throw error
    }
  return titles
}

/** Offline, a zip leaves out what needs the server, and a single such file throws NetworkError. */
export async function materialsFile(
  { me, session, original: amends, ...context }: MaterialsContext,
  materials: readonly Material[],
  request: MaterialsRequest,
): Promise<MaterialsFile> {
  const { plan, doc, files } = session
  const fetchFor = async <Part>(
    kinds: MaterialKind[],
    load: () => Promise<Part>,
  ): Promise<Part | undefined> => {
    if (!materials.some(({ kind }) => kinds.includes(kind))) return undefined
    return load().catch((error: unknown) => {
      // A guest may see an amendment without the version that it amends, and a recovered plan has no bundle.
      const isHidden =
        error instanceof ResponseError &&
        ['not-found', 'key-lost'].includes(error.code) &&
        request.kind === undefined
      if (error instanceof NetworkError || isHidden) return undefined
      throw error
    })
  }
  const [frozen, members = [], original, address, bundle, kept] = await Promise.all([
    loadFrozenSource(session),
    fetchFor(['notice', 'attendance', 'minutes', 'resolution'], () => call(memberApi.list)),
    amends && fetchFor(['comparison'], () => call(adoptionApi.frozen, { params: { plan: amends } })),
    fetchFor(['publicNotice'], () => call(publishingApi.address, { params: { plan } })),
    fetchFor(['bundle'], () => fetchBundle(plan)),
    fetchFor(['tasks'], () => loadKeptBudgets(me, session)),
  ])
  const pastTitles = await loadPastTitles(session, materials)
  const file = await writeMaterials(
    {
      ...context,
      ...frozen,
      id: plan,
      sealing: newSealing(me),
      doc,
      now: new Date(),
      loadFile: (hash) => files.load(hash),
      members,
      pastTitles,
      isAmendment: amends !== null,
      original: original ? parseFrozen(original.canonical) : undefined,
      publicUrl: address?.url ?? undefined,
      bundle,
      kept,
      lacksBudgets: kept === undefined,
    },
    materials,
    request,
  )
  if (file === null) throw new NetworkError()
  return file
}
