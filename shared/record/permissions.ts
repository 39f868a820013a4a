import type { Role, Stage, ThreadAudience } from './roles.ts'

// Permissions by role and stage. The server enforces them; screens use them to hide controls.

/** Change the plan's text: chair and members, while it is drafted or consulted on. */
export const mayWrite = (role: Role, stage: Stage): boolean =>
  (role === 'chair' || role === 'member') && (stage === 'draft' || stage === 'consultation')

/** View and name versions: writers, at any stage. */
export const maySeeHistory = (role: Role): boolean => mayWrite(role, 'draft')

/** Comment and reply: everyone but readers, until the text is frozen for the ballot. */
export const mayComment = (role: Role, stage: Stage): boolean =>
  role !== 'reader' && (stage === 'draft' || stage === 'consultation')

/** The audience that a screen offers for a thread that this person begins now. */
export const defaultAudience = (role: Role, stage: Stage): ThreadAudience =>
  stage === 'consultation' ? 'everyone' : mayWrite(role, 'draft') ? 'writers' : 'members'

/** Resolve or reopen a thread, while comments are open: writers, and its author until it has been answered. */
export const mayResolve = (role: Role, stage: Stage, isOwnUnanswered = false): boolean =>
  mayWrite(role, stage) || (isOwnUnanswered && mayComment(role, stage))

/** Create a plan, or import one: chair and members. */
export const mayCreatePlan = (role: Role): boolean => role === 'chair' || role === 'member'

/** Delete a plan: the chair, or the member who created it, while it is a draft. */
export const mayDeletePlan = (role: Role, isCreator: boolean, stage: Stage): boolean =>
  stage === 'draft' && (role === 'chair' || (role === 'member' && isCreator))

/** Make and revoke invitations: the chair. */
export const mayInvite = (role: Role): boolean => role === 'chair'

/** Change another person's role: the chair. */
export const mayChangeRole = (role: Role): boolean => role === 'chair'

/** Move a draft into consultation and back: the chair. The later stages have their own procedure. */
export const mayMoveStage = (role: Role, from: Stage, to: Stage): boolean =>
  role === 'chair' &&
  ((from === 'draft' && to === 'consultation') || (from === 'consultation' && to === 'draft'))

export const mayExportArchive = (role: Role): boolean => role === 'chair'
