/** 材料: which files a plan has, who gets them and when. */
import { z } from 'zod'
import { EventId } from '#shared/plan/ids.ts'
import type { RenderedDocument } from '#shared/reading/render/tree.ts'
import { MeetingBody } from '#shared/record/adoption/events.ts'
import { currentRound, type Round, wasAdopted } from '#shared/record/adoption/rounds.ts'
import { wasConsulted } from '#shared/record/consultation.ts'
import { isOpinion } from '#shared/record/threadOutcomes.ts'
import { meetingOf, wasOnline } from '#shared/record/meeting.ts'
import { mayWrite } from '#shared/record/permissions.ts'
import type { PlanState } from '#shared/record/subject.ts'
import { listThreads } from '#shared/record/threads.ts'
import type { Reader } from '#shared/record/visibility.ts'
import { exportFileName, ExportOptions, ReportFormat } from '../export/formats.ts'
import { inLanguages } from './words.ts'

export const MaterialKind = z.enum([
  'plan',
  'notice',
  'report',
  'comparison',
  'attendance',
  'ballots',
  'minutes',
  'resolution',
  'publicNotice',
  'bundle',
  'binder',
  'tasks',
])
export type MaterialKind = z.infer<typeof MaterialKind>

export const MATERIAL_GROUPS = ['before', 'after', 'archive'] as const

export type Material = {
  kind: MaterialKind
  group: (typeof MATERIAL_GROUPS)[number]
  /** The round that adopted nothing, if the paper is one of its meeting. */
  past?: Round
  /** The meeting has no use for it, so it is written only when it is asked for by its kind. */
  isSpare?: true
}

export const MaterialsRequest = ExportOptions.pick({
  letterhead: true,
  documentNumber: true,
  locale: true,
  group: true,
}).extend({
  kind: MaterialKind.optional().describe(
    'One paper, or the binder. Without it, a zip of every file but the bundle and the binder.',
  ),
  without: z.array(MaterialKind).max(MaterialKind.options.length).optional().describe('Left out of the zip.'),
  round: EventId.optional(),
  body: MeetingBody.optional().describe('The kind of meeting, while the plan’s record names none.'),
  /** Of the report and the task table; Word by default. */
  format: ReportFormat.optional(),
  /** Of the binder: only its outline, for a client that puts in the images itself. */
  outline: z.boolean().optional(),
  /** The reader's date, for the meeting notice. */
  today: z.iso.date(),
})
export type MaterialsRequest = z.infer<typeof MaterialsRequest>

export type MaterialsState = Pick<
  PlanState,
  'meeting' | 'rounds' | 'reopenings' | 'publicity' | 'threads' | 'consultation'
>

const FOR_EVERYONE: ReadonlySet<MaterialKind> = new Set(['plan', 'tasks', 'report', 'comparison'])
/** They hold every name and vote, or the year's notes: not for guests, nor among the papers to hand in. */
const FOR_THE_ARCHIVE: ReadonlySet<MaterialKind> = new Set(['bundle', 'binder'])
const ANNOUNCE_ADOPTION: ReadonlySet<MaterialKind> = new Set(['resolution', 'publicNotice'])

/** The files that exist so far. */
export function listMaterials(
  state: MaterialsState,
  { role, guest }: Pick<Reader, 'role' | 'guest'>,
  isAmendment: boolean,
): Material[] {
  const round = currentRound(state.rounds)
  const isAdopted = round !== null && wasAdopted(round)
  const isSealed = isAdopted && round.end?.at !== null
  const hasReport = listThreads(state.threads).some(isOpinion) || wasConsulted(state.consultation)
  // Nobody was called to a meeting, signed in or marked a paper for a vote that was taken online.
  const hasRoom = !(isAdopted && wasOnline(meetingOf(state)))
  const wasHeld = (past: Round): boolean => past.status !== 'withdrawn' && !wasOnline(meetingOf(state, past))
  const all: (Material | false)[] = [
    { kind: 'plan', group: isAdopted ? 'after' : 'before' },
    { kind: 'tasks', group: isAdopted ? 'after' : 'before' },
    hasRoom && { kind: 'notice', group: 'before' },
    hasReport && { kind: 'report', group: 'before' },
    isAmendment && { kind: 'comparison', group: 'before' },
    hasRoom && { kind: 'attendance', group: 'before' },
    hasRoom && {
      kind: 'ballots',
      group: 'before',
      ...(meetingOf(state).method === 'named' && { isSpare: true }),
    },
    { kind: 'minutes', group: 'after' },
    { kind: 'resolution', group: 'after' },
    Boolean(state.publicity.page) && { kind: 'publicNotice', group: 'after' },
    isSealed && { kind: 'bundle', group: 'archive' },
    isSealed && { kind: 'binder', group: 'archive' },
    ...state.rounds
      .filter((past) => past !== round)
      .flatMap((past): (Material | false)[] => [
        { kind: 'minutes', group: 'archive', past },
        wasHeld(past) && { kind: 'attendance', group: 'archive', past },
      ]),
  ]
  const allowed = all
    .filter((one) => one !== false)
    .filter(({ kind }) => round?.status !== 'void' || !ANNOUNCE_ADOPTION.has(kind))
    .filter(
      ({ kind }) =>
        mayWrite(role, 'draft') || FOR_EVERYONE.has(kind) || (!guest && FOR_THE_ARCHIVE.has(kind)),
    )
  return MATERIAL_GROUPS.flatMap((name) => allowed.filter(({ group }) => group === name))
}

/** The files that a request asks for. */
export const chooseMaterials = (materials: readonly Material[], request: MaterialsRequest): Material[] =>
  materials.filter(({ kind, past, isSpare }) =>
    request.kind === undefined
      ? !FOR_THE_ARCHIVE.has(kind) && !isSpare && !request.without?.includes(kind)
      : kind === request.kind && past?.id === request.round,
  )

/** The earlier rounds that these files are about. */
export const pastRounds = (materials: readonly Material[]): Set<Round> =>
  new Set(materials.flatMap(({ past }) => past ?? []))

/** For the page in the screen's language, and for file names in the plan's. */
export const MATERIAL_NAMES = inLanguages({
  'zh-Hans': {
    all: '全部材料',
    plan: '计划正文',
    tasks: '任务分解表',
    notice: '会议通知',
    report: '采纳情况表',
    comparison: '修订对照表',
    attendance: '签到表',
    ballots: '表决票',
    minutes: '会议记录',
    resolution: '决议',
    publicNotice: '公示',
    bundle: '存档凭证',
    binder: '工作台账',
    past: (number: number, isWithdrawn: boolean) =>
      `（第${number}次表决，${isWithdrawn ? '已撤回' : '未通过'}）`,
  },
  'zh-Hant': {
    all: '全部材料',
    plan: '計畫內文',
    tasks: '任務分解表',
    notice: '會議通知',
    report: '採納情況表',
    comparison: '修訂對照表',
    attendance: '簽到表',
    ballots: '表決票',
    minutes: '會議紀錄',
    resolution: '決議',
    publicNotice: '公示',
    bundle: '存檔憑證',
    binder: '工作臺帳',
    past: (number, isWithdrawn) => `（第${number}次表決，${isWithdrawn ? '已撤回' : '未通過'}）`,
  },
  en: {
    all: 'All papers',
    plan: 'The plan',
    tasks: 'Task table',
    notice: 'Meeting notice',
    report: 'Consultation report',
    comparison: 'Table of amendments',
    attendance: 'Sign-in sheet',
    ballots: 'Ballot papers',
    minutes: 'Minutes',
    resolution: 'Resolution',
    publicNotice: 'Public notice',
    bundle: 'Archive record',
    binder: 'Binder of the year',
    past: (number, isWithdrawn) => ` (vote ${number}, ${isWithdrawn ? 'withdrawn' : 'not passed'})`,
  },
})

export const binderFileName = ({ lang, title }: Pick<RenderedDocument, 'lang' | 'title'>): string =>
  exportFileName(`${MATERIAL_NAMES[lang].binder} ${title ?? ''}`, 'docx')

export const materialName = (
  { kind, past }: Material,
  { rounds }: Pick<PlanState, 'rounds'>,
  names: (typeof MATERIAL_NAMES)['en'],
): string => names[kind] + (past ? names.past(rounds.indexOf(past) + 1, past.status === 'withdrawn') : '')
