import type { Editor } from '@tiptap/core'
import type { ComponentType, ReactNode, RefObject } from 'react'
import type { ExportedFile } from '#shared/documents/export/exportPlan.ts'
import type { DownloadRequest } from '#shared/documents/export/formats.ts'
import type { ExportLoss } from '#shared/documents/export/losses.ts'
import type { SheetTable } from '#shared/documents/export/sheetTable.ts'
import type { MaterialsRequest } from '#shared/documents/papers/materials.ts'
import type { MaterialsFile } from '#shared/documents/papers/writeMaterials.ts'
import type { Sources } from '#shared/documents/polish/sources.ts'
import type { Finding } from '#shared/plan/check/check.ts'
import type { BlockId, PlanId, UserId } from '#shared/plan/ids.ts'
import type { SummaryKind, SummaryRef } from '#shared/plan/blocks/summaryRef.ts'
import type { ReadPart } from '#shared/writing/import/readParts.ts'
import type { FrozenPlan } from '#shared/record/adoption/frozen.ts'
import type { KeptBudgets } from '#shared/reading/budget/kept.ts'
import type { LostFacts } from '#shared/record/lostSummary.ts'
import type { Stage } from '#shared/record/roles.ts'
import type { Me } from '#shared/wire/api.ts'
import type { Imported } from '../features/import/readImportSource.ts'
import type { ReuseProps } from '../features/reuse/props.ts'
import type { PlanSession } from '../sync/planSession.ts'

/** What a plugin adds to the client. The list is part of the first load, so every hook loads its code on demand. */
export type ClientPlugin = {
  /** An entry page is shown to anybody, and the others to members who are signed in. */
  pages?: readonly { path: `/${string}`; isEntry?: true; Page: ComponentType<PageProps> }[]
  slots?: { [Name in keyof Slots]?: ComponentType<Slots[Name]> }
  /** Further sheets of an adopted plan's workbook. Rejects with NetworkError if they would be missing. */
  sheets?: (user: UserId, plan: PlanId, stage: Stage) => Promise<SheetTable[]>
  /** Further rows of an adopted plan's 文件. */
  files?: (user: UserId, plan: PlanId) => Promise<PluginFile[]>
  /** The budgets that an adopted plan's table and files keep, or null for today's reading. Rejects with NetworkError if that is unknown. */
  keptBudgets?: (user: UserId, plan: PlanId) => Promise<KeptBudgets | null>
  /** What a summary is checked against, and null while that cannot be read. Resolves to the function that stops it. */
  watchSources?: (
    user: UserId,
    summary: SummaryRef,
    onChange: (sources: Sources | null) => void,
  ) => Promise<() => void>
  /** Without it, 文件 lists no binder. */
  binder?: () => Promise<BinderWriter>
}

export type PluginFile = {
  /** Opening 文件 with the navigation state `file ${id}` downloads it. */
  id: string
  name: string
  hint: string
  /** For a browser that can only download from the server. */
  request: DownloadRequest
  write: () => Promise<ExportedFile>
}

export type PageProps = {
  /** The path's `:id`, if it has one. */
  id: string
  /** The address's fragment. */
  token: string
  onEntered: (me: Me) => Promise<void>
}

type TabProps = {
  plan: PlanId
  /** Tells the header the title, and which version is in force. */
  onCurrent: (plan: PlanId, title: string | null) => void
  lacksText: boolean
  /** Shows a body once the text has loaded. */
  withSession: (Body: ComponentType<{ session: PlanSession }>) => ReactNode
}

/** The places in the core's screens that a plugin can fill, with what each is given. */
export type Slots = {
  /** Above every page, on plain http. */
  insecureNotes: { me: Me | null }
  /** The page of the chair's one-time link. Until recovery is requested, a part shows only what it has found. */
  firstRun: { token: string; isRequested: boolean }
  /** Above the list of members. */
  committee: object
  committeeSettings: object
  /** The first rows of 等我处理, for a writer who is online. */
  inboxTop: object
  /** Its last rows, for a writer. `cards` is the place below the plan that Home leads with, which is `current`. */
  inboxEnd: { isOnline: boolean; cards: HTMLElement | null; current: PlanId | undefined }
  /** Below an import's preview. What `replacement` returns is imported instead of `part`. */
  importOptions: {
    part: ReadPart | undefined
    isLastYears: boolean
    replacement: RefObject<(() => Imported | undefined) | null>
  }
  yearTab: TabProps
  progressTab: TabProps
  /** The line above an adopted text. */
  adoptedLine: { plan: PlanId }
  /** Above the text, for those who see all plans. `onAmend` is undefined if it cannot be amended. */
  planNotes: { plan: PlanId; isAdopted: boolean; onAmend: (() => void) | undefined }
  /** Above a summary's text. Its findings go to 检查 and the last look. */
  summaryNotes: {
    session: PlanSession
    summary: SummaryRef
    editor: Editor
    editable: boolean
    onFindings: (findings: readonly Finding[]) => void
  }
  /** Rows of the last look at a plan. */
  lastLook: { plan: PlanId; frozen: FrozenPlan; meetingDate: string; onGo: (block: BlockId) => void }
  /** Below what can be erased from an adopted plan's own record. */
  erasures: { plan: PlanId }
  /** In an entry that a restore took away. `titles` are those of added rows that only this device has. */
  lostFigures: { plan: PlanId; facts: LostFacts; titles?: ReadonlyMap<string, string> | undefined }
  summaryDialog: { plan: PlanId; kind: SummaryKind; onClose: () => void }
  nextPlanDialog: ReuseProps
}

type BinderWriter = {
  describeBinder: (session: PlanSession) => Promise<Pick<MaterialsFile, 'name' | 'losses' | 'missing'>>
  binderFile: (
    plan: PlanId,
    request: MaterialsRequest,
    onPhoto: (photo: [position: number, count: number]) => void,
  ) => Promise<{ blob: Blob; losses: ExportLoss[] }>
}
