/** Where each invitation led on this device, so that it leads there again without the server, or after it has ended. */
import { PlanId } from '#shared/plan/ids.ts'

/** Too little of the secret to enter with. */
const keyOf = (token: string): string => `gongni.1.invitation.${token.slice(0, 6)}`

export function rememberInvitation(token: string, plan: PlanId | undefined): void {
  try {
    localStorage.setItem(keyOf(token), plan ?? '')
  } catch (cause) {
    console.warn('saving the invitation:', cause)
  }
}

/** Null if it was not used here. Without a plan, it led to Home. */
export function usedInvitation(token: string): { plan: PlanId | undefined } | null {
  const stored = localStorage.getItem(keyOf(token))
  return stored === null ? null : { plan: PlanId.safeParse(stored).data }
}
