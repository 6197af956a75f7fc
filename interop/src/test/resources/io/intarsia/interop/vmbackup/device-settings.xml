<!--
  The disk and interface settings of https://libvirt.org/formatdomain.html, for DeviceSettingsTest.

  Each vm is backed up, boot-tested and restored; with start='no' it is never started. WORK is the test's directory,
  in which it creates the images. A restore must keep every setting of a case, unless the case says otherwise:

    since       the oldest libvirt with which the case runs
    stopped     a warning of the stopped VM's backup; running: of the running VM's; boot: of the boot test
    restore     a note of every restore; drops: a pattern for the settings that it omits
    live-drops  a setting that only a restore from live images omits, with a note
-->
<vms>
  <vm name='drivers'>
    <case><disk type='file' model='virtio-non-transitional' snapshot='internal'>
      <driver type='qcow2' cache='writethrough' io='threads' error_policy='enospace' rerror_policy='report' discard='unmap'
        detect_zeroes='unmap' copy_on_read='on' ioeventfd='on' event_idx='off' queues='2' queue_size='128' packed='on'/>
      <source file='WORK/a.qcow2'/><target dev='vda'/><boot order='1'/><acpi index='3'/><alias name='ua-system'/>
      <serial>a serial number with spaces and more than 36 characters</serial>
      <iotune><total_bytes_sec>1000000000</total_bytes_sec><group_name>shared</group_name></iotune>
    </disk></case>
    <case live-drops='metadata_cache'><disk type='file'>
      <driver type='qcow2' iothread='1'><metadata_cache><max_size unit='bytes'>1048576</max_size></metadata_cache></driver>
      <source file='WORK/b.qcow2'/><backingStore type='file'><format type='raw'/><source file='WORK/base.raw'/></backingStore>
      <target dev='vdb'/><blockio logical_block_size='2048' physical_block_size='4096'/>
    </disk></case>
    <case><disk type='file' snapshot='no'>
      <source file='WORK/c.raw' startupPolicy='mandatory'><slices><slice type='storage' offset='0' size='524288'/></slices></source>
      <target dev='vdc'/><readonly/>
    </disk></case>
    <case since='9.5' live-drops='discard_no_unref'><disk type='file'>
      <driver type='qcow2' discard='unmap' discard_no_unref='on'/><source file='WORK/d.qcow2'/><target dev='vdd'/>
    </disk></case>
    <case since='10.0'><disk type='file'>
      <driver type='raw' queues='2'><iothreads><iothread id='1'><queue id='0'/><queue id='1'/></iothread></iothreads></driver>
      <source file='WORK/e.raw'/><target dev='vde'/><blockio discard_granularity='4096'/>
    </disk></case>
    <case since='11.2'><disk type='file'>
      <source file='WORK/f.raw'/><target dev='vdf'/><throttlefilters><throttlefilter group='limit'/></throttlefilters>
    </disk></case>
    <case running='vdg is not backed up' restore='disk vdg' drops='.*'><disk type='file'>
      <source file='WORK/g.raw'/><target dev='vdg'/><transient/>
    </disk></case>
    <case stopped='vdh is not backed up' running='vdh is not backed up' restore='disk vdh' drops='.*'><disk type='file'>
      <source file='WORK/h.raw'/><target dev='vdh'/><shareable/>
    </disk></case>
    <case stopped='vdi is not backed up' running='vdi is not backed up' restore='disk vdi' drops='.*'><disk type='file'>
      <source file='WORK/missing' startupPolicy='optional'/><target dev='vdi'/>
    </disk></case>
    <case stopped='vdj is not backed up' running='vdj is not backed up' restore='disk vdj' drops='.*'><disk type='dir'>
      <driver type='fat'/><source dir='WORK/directory'/><target dev='vdj'/><readonly/>
    </disk></case>
    <case><interface type='user'>
      <mac address='52:54:00:00:00:01'/><model type='virtio'/><ip family='ipv4' address='192.0.2.0' prefix='24'/>
      <driver name='qemu' txmode='iothread' rx_queue_size='512'><host csum='off'/><guest ufo='off'/></driver>
      <link state='down'/><rom enabled='no'/><acpi index='4'/>
    </interface></case>
  </vm>

  <vm name='buses'>
    <case><disk type='file'>
      <source file='WORK/a.raw'/><target dev='hda' bus='ide' rotation_rate='7200'/><wwn>5000c50015ea71ac</wwn>
      <geometry cyls='2' heads='16' secs='63' trans='lba'/>
    </disk></case>
    <case><disk type='file'>
      <driver type='vdi'/><source file='WORK/b.vdi'/><target dev='sda' bus='sata'/><serial>6f1d2c3b-4a59-4e68-9d7c-0123456789aa</serial>
    </disk></case>
    <case boot='virtio-scsi instead of lsilogic'><disk type='file'>
      <driver type='vmdk'/><source file='WORK/c.vmdk'/><target dev='sdb' bus='scsi' rotation_rate='1'/>
      <serial>6f1d2c3b-4a59-4e68-9d7c-0123456789ab</serial><wwn>0x5000c50015ea71ad</wwn><vendor>A, B</vendor><product>Disk 1</product>
    </disk></case>
    <case boot='virtio-scsi instead of usb'><disk type='file'>
      <source file='WORK/d.raw'/><target dev='sdc' bus='usb' removable='on'/><blockio logical_block_size='4096' physical_block_size='4096'/>
    </disk></case>
    <case since='11.1'><disk type='file'>
      <source file='WORK/e.raw'/><target dev='hdb' bus='ide'/><product>An ATA disk with a long model name</product>
    </disk></case>
    <case restore='CD-ROM hdc was restored'><disk type='file' device='cdrom'>
      <source file='WORK/f.raw' startupPolicy='requisite'/><target dev='hdc' bus='ide'/>
    </disk></case>
    <case><disk type='file' device='cdrom'><target dev='hdd' bus='ide' tray='open'/></disk></case>
    <case restore='disk fda'><disk type='dir' device='floppy'>
      <driver type='fat'/><source dir='WORK/directory'/><target dev='fda' bus='fdc'/><readonly/>
    </disk></case>
  </vm>

  <vm name='transient'>
    <case live-drops='transient'><disk type='file'>
      <driver type='qcow2'/><source file='WORK/a.qcow2'/><target dev='vda'/><transient/>
    </disk></case>
    <case live-drops='transient'><disk type='file'>
      <source file='WORK/b.raw'/><target dev='vdb'/><transient shareBacking='yes'/>
    </disk></case>
  </vm>

  <vm name='host' start='no'>
    <case><disk type='file'><driver type='raw' cache='none' io='native'/><source file='WORK/a.raw'/><target dev='vda'/></disk></case>
    <case stopped='vdb is not backed up' restore='disk vdb' drops='.*'><disk type='vhostuser'>
      <source type='unix' path='WORK/disk-socket'/><target dev='vdb'/>
    </disk></case>
    <case since='9.0' stopped='vdc is not backed up' restore='disk vdc' drops='.*'><disk type='file'>
      <source file='WORK/label' fdgroup='disks'/><target dev='vdc'/>
    </disk></case>
    <case restore='CD-ROM hdc'><disk type='network' device='cdrom'>
      <source protocol='nbd'><host transport='unix' socket='WORK/cdrom-socket'/></source><target dev='hdc'/>
    </disk></case>
    <case><interface type='network' trustGuestRxFilters='yes'>
      <mac address='52:54:00:00:00:01'/><source network='lan' portgroup='web'/><model type='virtio'/><driver name='vhost' queues='2'/>
      <bandwidth><inbound average='1000' floor='200'/><outbound average='128'/></bandwidth><port isolated='yes'/><mtu size='9000'/>
      <filterref filter='clean-traffic'/><tune><sndbuf>1600</sndbuf></tune><coalesce><rx><frames max='7'/></rx></coalesce>
      <teaming type='persistent'/><alias name='ua-standby'/><boot order='1'/>
    </interface></case>
    <case restore='tap device name web0' drops='/(target|backend|script|rom).*'><interface type='bridge'>
      <mac address='52:54:00:00:00:02'/><source bridge='ovs0'/><virtualport type='openvswitch'/><target dev='web0'/>
      <vlan trunk='yes'><tag id='42'/><tag id='43' nativeMode='untagged'/></vlan><backend tap='WORK/tun'/><rom file='WORK/rom'/>
    </interface></case>
    <case><interface type='direct'>
      <mac address='52:54:00:00:00:03'/><source dev='lan0' mode='vepa'/>
      <virtualport type='802.1Qbh'><parameters profileid='web'/></virtualport>
    </interface></case>
    <case restore='NIC direct' drops='.*'><interface type='direct'>
      <mac address='52:54:00:00:00:04'/><source dev='lan1' mode='passthrough'/>
    </interface></case>
    <case restore='NIC ethernet' drops='.*'><interface type='ethernet'>
      <mac address='52:54:00:00:00:05'/><script path='WORK/up'/><downscript path='WORK/down'/>
    </interface></case>
    <case restore='NIC hostdev' drops='.*'><interface type='hostdev' managed='yes'>
      <mac address='52:54:00:00:00:06'/><source><address type='pci' bus='9' slot='7'/></source><teaming type='transient' persistent='ua-standby'/>
    </interface></case>
    <case restore='NIC vdpa' drops='.*'><interface type='vdpa'>
      <mac address='52:54:00:00:00:07'/><source dev='WORK/vdpa'/>
    </interface></case>
    <case restore='NIC vhostuser' drops='.*'><interface type='vhostuser'>
      <mac address='52:54:00:00:00:08'/><source type='unix' path='WORK/nic-socket' mode='client'/><model type='virtio'/>
    </interface></case>
    <case restore='NIC server' drops='.*'><interface type='server'>
      <mac address='52:54:00:00:00:09'/><source address='127.0.0.1' port='5558'/>
    </interface></case>
    <case restore='NIC udp' drops='.*'><interface type='udp'>
      <mac address='52:54:00:00:00:0a'/><source address='127.0.0.1' port='5558'><local address='127.0.0.1' port='5559'/></source>
    </interface></case>
    <case since='9.2' restore='passt.log' drops='/backend@logFile.*|/portForward.*'><interface type='user'>
      <mac address='52:54:00:00:00:0b'/><backend type='passt' logFile='WORK/passt.log'/><source dev='lan0'/>
      <portForward proto='tcp'><range start='2022' to='22'/></portForward>
    </interface></case>
    <case since='11.1'><interface type='vhostuser'>
      <mac address='52:54:00:00:00:0c'/><backend type='passt'/><source dev='lan0'/><model type='virtio'/>
    </interface></case>
  </vm>
</vms>
