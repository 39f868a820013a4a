import { tr } from '../../lib/locale.ts'
import type { ServerPlugin } from '../types.ts'

/** Running on a server with a domain name, behind Caddy. */
export const hosting: ServerPlugin = {
  commands: () => ({
    install: {
      usage: [
        'DOMAIN [--from FOLDER] [--port PORT] [--wait SECONDS] [--yes] [--dry-run]',
        '--undo [--yes] [--dry-run]',
      ],
      summary: tr(
        '在 Debian 服务器上安装或升级共拟，通过 https 访问；--from 带来办公室的数据，--undo 卸载但保留数据',
        'Install or upgrade Gongni on a Debian server, with https; --from brings the office’s data, --undo removes all but the data',
      ),
      load: async () => (await import('./command.ts')).install,
    },
    arrive: {
      usage: ['FOLDER [--data DIR]'],
      summary: tr(
        '接收正在搬家的委员会的数据文件夹，用于容器；请先停止服务器',
        'Take the data folder of a committee that is moving here, as into a container; stop the server first',
      ),
      load: async () => (await import('./arriveCommand.ts')).arriveCommand,
    },
  }),
}
