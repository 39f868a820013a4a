/** The resources that the HTTP API returns. The routes are in ./routes. */
import { z } from 'zod'
import { CommitteeId, InviteId, PlanId, UserId } from '#shared/plan/ids.ts'
import { SummaryKind } from '#shared/plan/blocks/summaryRef.ts'
import { FormerName } from '#shared/record/adoption/formerNames.ts'
import { Role, Stage } from '#shared/record/roles.ts'
import { LinkToken } from './fields.ts'

/** The user a request is made as. It fails with 'signed-out' unless the cookie holds a session of theirs. */
export const FROM_HEADER = 'gongni-from'

/** A person in one committee. They have another user id in each. */
export const Account = z.object({
  user: z.object({ id: UserId, name: z.string() }),
  committee: z.object({
    id: CommitteeId,
    name: z.string(),
    isFederation: z.literal(true).optional(),
    stampKey: z.string().optional().describe('The public key under which a draft’s Word file is stamped.'),
  }),
  role: Role,
  /** Came in by a consultation's link. */
  guest: z.literal(true).optional(),
  movingTo: z.string().optional().describe('The committee’s new address, while it is moving.'),
})
export type Account = z.infer<typeof Account>

export const Me = Account.extend({
  /** The other committees that this browser is signed in to, if any. */
  others: z.array(Account).optional(),
  /** The committee's earlier names, if any, for the papers of earlier meetings. */
  formerNames: z.array(FormerName).optional(),
  epoch: z
    .string()
    .describe('Changes when a backup is restored: local copies of another epoch are set aside.'),
  installation: z.string().optional().describe('The installation’s id, which a restore keeps.'),
  /** GONGNI_URL, or where the server listens; `shareable` is false on a loopback address. */
  url: z.string(),
  shareable: z.boolean(),
  /** For a chair at the computer where the launcher runs the server. */
  hasSettings: z.literal(true).optional(),
})
export type Me = z.infer<typeof Me>

export const MemberRow = z.object({
  id: UserId,
  name: z.string(),
  role: Role,
  /** null for a name on the roster that nobody has claimed. */
  joinedAt: z.number().nullable(),
  /** Whether the chair put the name on the roster. */
  listed: z.boolean(),
  /** Came in by a consultation's link: sees only shared plans, and is on no roll until the chair gives them a role. */
  guest: z.literal(true).optional(),
})
export type MemberRow = z.infer<typeof MemberRow>

export const KnownMember = MemberRow.extend({
  /** The names that the chair corrected, oldest first. Texts may still have them. Absent when there are none. */
  formerNames: z.array(z.string()).optional(),
})
export type KnownMember = z.infer<typeof KnownMember>

export const InviteRow = z.object({
  id: InviteId,
  role: Role,
  plan: PlanId.nullable(),
  /** Whether newcomers see all plans, whatever their role. */
  allPlans: z.boolean(),
  /** The creator's name. */
  createdBy: z.string(),
  createdAt: z.number(),
  expires: z.number(),
  /** How many people have joined with it. */
  uses: z.number(),
  maxUses: z.number(),
  /** A consultation's link, which admits guests. */
  consultation: z.literal(true).optional(),
})
export type InviteRow = z.infer<typeof InviteRow>

export const InviteMade = z.object({ invite: InviteRow, token: LinkToken, link: z.string() })
export type InviteMade = z.infer<typeof InviteMade>

const person = z.object({ id: UserId, name: z.string() })
const here = person.extend({ role: Role })

export const InvitePeek = z.object({
  committee: z.string(),
  role: Role,
  plan: z.object({ id: PlanId, title: z.string().nullable() }).nullable(),
  consultation: z.literal(true).optional(),
  /** Names on the roster that nobody has claimed. Empty for a consultation's link. */
  roster: z.array(person),
  /** The member of this committee already signed in on this browser. */
  here: here.nullable(),
})
export type InvitePeek = z.infer<typeof InvitePeek>

export const LoginMade = z.object({ link: z.string(), expires: z.number() })
export type LoginMade = z.infer<typeof LoginMade>

export const LoginPeek = z.object({
  committee: z.string(),
  user: person,
  /** The member of this committee already signed in on this browser. */
  here: here.nullable(),
})
export type LoginPeek = z.infer<typeof LoginPeek>

export const PlanRow = z.object({
  id: PlanId,
  title: z.string().nullable(),
  period: z.object({ from: z.string().nullable(), to: z.string().nullable(), text: z.string().nullable() }),
  stage: Stage,
  createdBy: UserId,
  createdAt: z.number(),
  editedAt: z.number(),
  /** The text's log position. */
  seq: z.number(),
  /** The adopted plan that this one amends. */
  amends: PlanId.optional(),
  summary: SummaryKind.optional().describe('Set if the document is a summary.'),
  summarises: PlanId.optional().describe('The first adopted version of the plan that it summarises.'),
  /** Set if a correction made the adoption void. The text stays frozen, so the stage stays too. */
  isVoid: z.literal(true).optional(),
})
export type PlanRow = z.infer<typeof PlanRow>

export const PlanCreated = z.object({ plan: PlanRow, created: z.boolean() })
export type PlanCreated = z.infer<typeof PlanCreated>
