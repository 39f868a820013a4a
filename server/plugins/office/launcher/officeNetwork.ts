import type { Socket } from 'node:net'
import type { OfficeStatus } from '#shared/plugins/office/settings.ts'
import type { Listener } from '../../../http/listener.ts'
import { type Interfaces, lanAddresses, urlOf } from '../../../lib/addresses.ts'
import { isLoopback } from '../../../lib/clientAddress.ts'
import { Mutex } from '../../../lib/mutex.ts'
import type { Network } from '../../../startServer.ts'
import type { StoredSettings } from './storedSettings.ts'

/** At login the network is often not up yet, and Node has no event for it. */
const POLL_MS = 10_000

type Options = {
  network: Network
  listener: Pick<Listener, 'listen' | 'disconnectOtherComputers'>
  settings: StoredSettings
  interfaces: () => Interfaces
  /** Called after `network` has changed: opened, closed, or with other addresses. */
  onChange: () => Promise<void>
  onFault: (cause: unknown) => void
}

/** Moves the server between loopback and every interface, and follows this computer's addresses. */
export class OfficeNetwork {
  private readonly options: Options
  private readonly mutex = new Mutex()
  private movedFrom: string | null = null
  private visitedAt: number | null = null

  constructor(options: Options) {
    this.options = options
  }

  /** Listens as the settings say. Rejects if the port is taken. */
  async start(): Promise<void> {
    await this.listen(this.options.settings.values.isOpenToOffice)
    setInterval(() => void this.status(), POLL_MS).unref()
  }

  /** A failure leaves the server as it was. */
  setOpen(isOpen: boolean): Promise<void> {
    const { network, settings } = this.options
    return this.mutex.run(async () => {
      const wasOpen = network.config.lan
      try {
        await this.listen(isOpen)
        await settings.save({ isOpenToOffice: isOpen })
      } catch (cause) {
        await this.listen(wasOpen)
        throw cause
      }
    })
  }

  /** This computer passes its own firewall at any of its addresses, so only another one counts. */
  noteConnection(
    { remoteAddress, localAddress }: Pick<Socket, 'remoteAddress' | 'localAddress'>,
    at: number,
  ): void {
    if (remoteAddress && remoteAddress !== localAddress && !isLoopback(remoteAddress)) this.visitedAt = at
  }

  /** Looks at the addresses again. */
  async status(): Promise<OfficeStatus> {
    await this.mutex.run(() => this.refresh(false))
    const { config, lan, port } = this.options.network
    const addresses = config.url === null ? lan.map((host) => urlOf(config, host, port)) : [config.url]
    const { movedFrom } = this
    const hasMoved = movedFrom !== null && lan.length > 0 && !lan.includes(movedFrom)
    return {
      isOpen: config.lan,
      addresses: config.lan ? addresses : [],
      movedFrom: hasMoved ? urlOf(config, movedFrom, port) : null,
      port,
      visitedAt: this.visitedAt,
    }
  }

  private async listen(isOpen: boolean): Promise<void> {
    const { network, listener } = this.options
    const host = isOpen ? '0.0.0.0' : '127.0.0.1'
    network.port = await listener.listen(host, network.port)
    network.config = { ...network.config, host, lan: isOpen }
    if (!isOpen) listener.disconnectOtherComputers()
    await this.refresh(true)
  }

  private async refresh(isSwitched: boolean): Promise<void> {
    const { network, settings, interfaces, onChange, onFault } = this.options
    try {
      // With `lan` set, having no address would be an error.
      const lan = lanAddresses({ ...network.config, lan: false }, interfaces)
      if (!isSwitched && lan.join() === network.lan.join()) return
      network.lan = lan
      await onChange()
      const [address] = lan
      const known = settings.values.officeAddress
      if (address === undefined || address === known) return
      this.movedFrom ??= known
      await settings.save({ officeAddress: address })
    } catch (cause) {
      onFault(cause)
    }
  }
}
