import {
  chooseMaterials,
  listMaterials,
  type Material,
  type MaterialKind,
  type MaterialsRequest,
  pastRounds,
} from '#shared/documents/papers/materials.ts'
import type { EventId, PlanId } from '#shared/plan/ids.ts'
import { parseFrozen } from '#shared/record/adoption/frozen.ts'
import { stateFor } from '#shared/record/withholding.ts'
import { ApiError } from '../../lib/apiError.ts'
import { readRecordState } from '../../store/record/recordState.ts'
import type { Store } from '../../store/store.ts'
import type { PlanRecord } from '../../store/text/plans.ts'
import { isLost, loadCopy, loadFrozen } from '../adoption/frozenPlan.ts'
import { amendedVersion } from '../adoption/versions.ts'
import type { MaterialsJob } from '../export/exportJob.ts'
import { type ExportDeps, keptBudgetsFromPlugins, loadPlan } from '../export/loadPlan.ts'
import type { Viewer } from '../export/viewer.ts'
import { formerNames } from '../people/renaming.ts'
import { createBundle } from './bundle.ts'
import { PublicPages } from './publicPages.ts'

export type Server = { store: Store; now: () => number; url: () => string }

/** Reads what the chosen papers are written from, besides the plan's text. */
export async function loadPapers(
  { store, url }: Server,
  plan: PlanRecord,
  viewer: Viewer,
  choose: (materials: Material[]) => Material[],
): Promise<Pick<MaterialsJob, 'record' | 'materials'>> {
  const { meeting, rounds, reopenings, publicity, threads, consultation } = stateFor(
    await readRecordState(store, plan.id),
    viewer,
  )
  const state = { meeting, rounds, reopenings, publicity, threads, consultation }
  const amended = await amendedVersion(store, plan)
  const isAmendment = amended !== null
  const materials = choose(listMaterials(state, viewer, isAmendment))
  const has = (kind: MaterialKind): boolean => materials.some((material) => material.kind === kind)
  const amends = has('comparison') ? amended : null
  const original = amends && (await viewer.sees(amends)) && (await loadFrozen(store, amends))
  const path = has('publicNotice') ? await new PublicPages(store).pathOf(plan.id) : null
  // A recovered plan has no bundle, which must not cost it the other papers.
  const hasBundle =
    has('bundle') && (materials.length === 1 || !(await store.frozenTexts.sealOf(plan.id))?.recovered)
  const pastTitles = new Map<EventId, string | null>()
  for (const round of pastRounds(materials)) {
    const copy = (await isLost(store, plan.id, round)) ? null : await loadCopy(store, plan.id, round)
    pastTitles.set(round.id, copy && parseFrozen(copy.canonical).document.title)
  }
  const record = {
    pastTitles,
    state,
    isAmendment,
    committee: await store.committees.nameOf(plan.committee),
    formerNames: await formerNames(store, plan.committee),
    members: await store.members.listWithGuests(plan.committee),
    original: original ? parseFrozen(original.canonical) : undefined,
    publicUrl: path ? url() + path : undefined,
    bundle: hasBundle ? (await createBundle(store, plan))?.file : undefined,
  }
  return { record, materials }
}

/** Refuses if the viewer gets none of the requested papers. */
export async function loadMaterials(
  server: Server & ExportDeps,
  id: PlanId,
  viewer: Viewer,
  request: MaterialsRequest,
): Promise<MaterialsJob> {
  const plan = await server.store.plans.find(id)
  const papers = plan && (await loadPapers(server, plan, viewer, (all) => chooseMaterials(all, request)))
  if (!papers?.materials.length) throw new ApiError('not-found')
  const kept = papers.materials.some(({ kind }) => kind === 'tasks')
    ? await keptBudgetsFromPlugins(server, id)
    : null
  return {
    ...papers,
    plan: { ...(await loadPlan(server.store, id, viewer)), kept },
    request,
    now: server.now(),
  }
}
