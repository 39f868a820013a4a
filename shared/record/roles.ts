import { z } from 'zod'

/** chair 主席 and member 委员 write; delegate 代表 comments; reader 会员 reads. */
export const Role = z.enum(['chair', 'member', 'delegate', 'reader'])
export type Role = z.infer<typeof Role>

export const isBelow = (role: Role, other: Role): boolean =>
  Role.options.indexOf(role) > Role.options.indexOf(other)

/** Who reads a withheld event: the chair and members, or everybody but guests. */
export const Circle = z.enum(['writers', 'members'])
export type Circle = z.infer<typeof Circle>

/** Who reads a thread, among those who can open its plan. */
export const ThreadAudience = z.enum([...Circle.options, 'everyone'])
export type ThreadAudience = z.infer<typeof ThreadAudience>

/** The stages of a plan, in order. */
export const Stage = z.enum(['draft', 'consultation', 'ballot', 'adopted', 'in-force', 'closed'])
export type Stage = z.infer<typeof Stage>
