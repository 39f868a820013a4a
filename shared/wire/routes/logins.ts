import { z } from 'zod'
import { mayInvite } from '#shared/record/permissions.ts'
import { LoginMade, LoginPeek, Me } from '../api.ts'
import { anonymous, TokenBody, UserParams } from '../fields.ts'
import type { RouteGroup } from '../route.ts'

/** `endOthers` ends the person's sessions on all other devices, at once. */
export const LoginBody = z.object({ endOthers: z.boolean() })
export type LoginBody = z.infer<typeof LoginBody>

export const loginApi = {
  createOwn: {
    method: 'POST',
    path: '/me/logins',
    summary: 'Create a one-time login link for another device',
    auth: 'session',
    response: LoginMade,
    statuses: [201],
  },
  createForMember: {
    method: 'POST',
    path: '/members/:user/logins',
    summary: 'Create a login link for a member who lost their devices',
    auth: 'session',
    role: mayInvite,
    params: UserParams,
    body: LoginBody,
    response: LoginMade,
    statuses: [201],
  },
  peek: {
    ...anonymous,
    path: '/logins/peek',
    summary: 'Preview a login link',
    body: TokenBody,
    response: LoginPeek,
  },
  redeem: {
    ...anonymous,
    path: '/login',
    summary: 'Sign in with a login link; 200 if already signed in as its owner',
    body: TokenBody,
    response: Me,
    statuses: [201, 200],
  },
} as const satisfies RouteGroup
