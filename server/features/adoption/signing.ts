import { publicKeyOf, signText } from '../../store/adoption/ed25519.ts'
import type { Store } from '../../store/store.ts'

/** The installation's Ed25519 public key, in hex. */
export const publicKey = async ({ meta }: Store): Promise<string> =>
  publicKeyOf(await meta.ensureSigningKey())

export const sign = async ({ meta }: Store, text: string): Promise<string> =>
  signText(await meta.ensureSigningKey(), text)
