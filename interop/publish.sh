#!/bin/bash
# Fetches images with curl, qemu-img, Packer, skopeo, podman, containerd and Vagrant, and compares the disks with the originals.
# Each client runs anonymously, with a token and with a secret link, both directly and through nginx with TLS.
# podman and containerd are tested only as root. Arguments select clients.
set -euo pipefail
program=${INTARSIA_COMMAND:-$(cd -- "$(dirname -- "$0")/.." && pwd -P)/intarsia}
clients=${*:-curl qemu_img packer skopeo vagrant$([ "$(id -u)" != 0 ] || echo ' podman containerd')}
work=$(mktemp -d)
cd "$work"
daemons=()
trap 'kill "${daemons[@]}" 2>/dev/null; wait; chmod -R u+w "$work"; rm -rf "$work"' EXIT
export INTARSIA_STORE=$work/store PATH=$PATH:/usr/sbin no_proxy=127.0.0.1
fail() { echo "publish.sh: $*" >&2; exit 1; }
await() { for _ in $(seq 1200); do "$@" 2>/dev/null && return; sleep 0.1; done; fail "timed out: $*"; }
same() { qemu-img compare -f raw -F qcow2 "$work/$1.raw" "$2"; } # VERSION FILE

# Two disks whose boot sector powers the VM off, so that Packer's build finishes. Each also comes as a box.
for n in 1 2; do
  mkdir box$n
  truncate -s 32M $n.raw
  head -c 3M /dev/urandom | dd of=$n.raw bs=1M seek=$((n * 8)) iflag=fullblock conv=notrunc status=none
  printf '\xba\x04\x06\xb8\x00\x20\xef\xf4' | dd of=$n.raw conv=notrunc status=none # outw(0x604, 0x2000)
  printf '\x55\xaa' | dd of=$n.raw bs=1 seek=510 conv=notrunc status=none
  qemu-img convert -O qcow2 $n.raw box$n/box.img
  echo '{"provider": "libvirt", "format": "qcow2", "virtual_size": 1}' >box$n/metadata.json
  echo "# version $n" >box$n/Vagrantfile
  tar -czf $n.box -C box$n metadata.json Vagrantfile box.img
done
"$program" init >/dev/null
for image in public team-public private; do
  "$program" -q checkin 1.box $image
  [ $image = private ] || "$program" publish $image >/dev/null
  "$program" -q checkin 2.box $image
done
links=$(for n in 1 2; do "$program" -q checkin $n.box linked; [ $n = 2 ] || "$program" publish linked --secret; done)
link=$(grep -om1 'link-[0-9a-f]*' <<<"$links")
echo "a password" >password
"$program" user add anna.test --password-file password >/dev/null
"$program" access private --grant anna.test:read >/dev/null
secret=$("$program" --json token create clients --user anna.test --read-only | jq -r .token)

"$program" --json serve --listen 127.0.0.1:0 >server.json 2>server.log &
daemons+=($!)
await grep -q "}" server.json
direct=$(jq -r .listen server.json)

openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=127.0.0.1 -addext subjectAltName=IP:127.0.0.1 -keyout key.pem -out cert.pem 2>/dev/null
proxy=https://127.0.0.1:$(python3 -c 'import socket; s = socket.socket(); s.bind(("127.0.0.1", 0)); print(s.getsockname()[1])')
cat >nginx.conf <<END
daemon off;
master_process off;
pid nginx.pid;
events {}
http {
  access_log off;
  $(printf '%s_temp_path nginx;\n' client_body proxy fastcgi uwsgi scgi)
  server {
    listen ${proxy#*//} ssl;
    ssl_certificate cert.pem;
    ssl_certificate_key key.pem;
    location / {
      proxy_pass $direct;
      proxy_set_header Host \$http_host;
      proxy_set_header X-Forwarded-Proto \$scheme;
      proxy_set_header X-Forwarded-For \$remote_addr;
      proxy_max_temp_file_size 0;
    }
  }
}
END
nginx -p "$work" -e stderr -c "$work/nginx.conf" &
daemons+=($!)
await curl -fso /dev/null --cacert cert.pem "$proxy/health"

# Each fetch_* function runs in an empty home directory. It asks $server for $name, which stands for $image, and sends $token if set.
limited() { timeout 300 "$@"; }

fetch_curl() {
  limited curl -fsSL --remote-name-all "$files/2/SHA256SUMS" "$files/2/$image-2.qcow2" "$files/2/$image-2.raw"
  sha256sum --check --ignore-missing SHA256SUMS
  same 2 "$image-2.qcow2"
  cmp "$work/2.raw" "$image-2.raw"
}

fetch_qemu_img() {
  # QEMU trusts only the system's certificates.
  local options=
  [ "$server" = "$direct" ] || options=', "sslverify": "off"'
  limited qemu-img compare -f raw -F qcow2 "$work/1.raw" \
    "json:{\"file\": {\"driver\": \"${server%%:*}\", \"url\": \"$files/1/$image-1.qcow2\"$options}}"
}

fetch_packer() {
  cat >build.pkr.hcl <<END
source "qemu" "test" {
  iso_url          = "$files/2/$image-2.qcow2"
  iso_checksum     = "file:$files/2/SHA256SUMS"
  disk_image       = true
  skip_resize_disk = true
  accelerator      = "tcg"
  headless         = true
  disable_vnc      = true
  communicator     = "none"
  memory           = 64
}
build {
  sources = ["source.qemu.test"]
}
END
  CHECKPOINT_DISABLE=1 limited packer build build.pkr.hcl
  same 2 output-test/packer-test
}

fetch_skopeo() {
  local options=(--insecure-policy copy --src-tls-verify="$verify" ${token:+--src-creds "x:$token"})
  limited skopeo "${options[@]}" --digestfile digest "docker://$repository:1" dir:tagged
  limited skopeo "${options[@]}" "docker://$repository@$(cat digest)" dir:pinned
  tar -xf "pinned/$(jq -r '.layers[0].digest[7:]' pinned/manifest.json)"
  same 1 disk/disk.img
}

fetch_podman() {
  local podman=(podman --root "$PWD/root" --runroot "$work/run" --tmpdir "$PWD/tmp" --storage-driver vfs --cgroup-manager cgroupfs --events-backend none)
  echo '{}' >auth.json
  [ -z "$token" ] || limited "${podman[@]}" login --tls-verify="$verify" -u x -p "$token" "${server#*//}"
  limited "${podman[@]}" pull --tls-verify="$verify" "$repository"
  same 2 root/vfs/dir/*/disk/disk.img
  rm -r "$work/run"
}

fetch_containerd() {
  cat >config.toml <<END
version = 2
root = "$PWD/root"
state = "$PWD/state"
disabled_plugins = ["io.containerd.grpc.v1.cri", "io.containerd.internal.v1.opt", "io.containerd.snapshotter.v1.aufs"]
grpc.address = "$PWD/socket"
END
  # Without this, containerd assumes plain HTTP on loopback.
  mkdir -p "hosts/${server#*//}"
  printf 'server = "%s"\nca = "%s"\n[host]\n' "$server" "$work/cert.pem" >"hosts/${server#*//}/hosts.toml"
  containerd --config config.toml --log-level error &
  trap 'kill $!; wait' EXIT
  await test -S socket
  limited ctr -a socket images pull --snapshotter native --hosts-dir hosts ${token:+--user "x:$token"} "$repository:2"
  local disk=(root/*.native/snapshots/*/disk/disk.img)
  same 2 "${disk[0]}"
  [ "$(stat -c '%u:%g %a' "${disk[0]}")" = '107:107 444' ]
}

fetch_vagrant() {
  export VAGRANT_CHECKPOINT_DISABLE=1 VAGRANT_SERVER_URL=$server/vagrant ${token:+VAGRANT_CLOUD_TOKEN=$token}
  local box=$name source=$VAGRANT_SERVER_URL/$name
  if [ "$access" = anonymous ]; then
    box=team/public source=team/public
    export VAGRANT_CLOUD_TOKEN=issued-elsewhere
  fi
  limited vagrant box add --box-version 1 "$source"
  limited vagrant box update --box "$box"
  for n in 1 2; do
    same $n .vagrant.d/boxes/*/$n*/libvirt/box.img
    cmp "$work/box$n/Vagrantfile" .vagrant.d/boxes/*/$n*/libvirt/Vagrantfile
  done
}

failed=0
for client in $clients; do
  for server in "$direct" "$proxy"; do
    for access in anonymous token link; do
      case $access in
      anonymous) image=public name=public token= ;;
      token) image=private name=private token=$secret ;;
      link) image=linked name=$link token= ;;
      esac
      files=${server%%//*}//${token:+x:$token@}${server#*//}/files/$name repository=${server#*//}/$name
      [ "$server" = "$direct" ] && verify=false || verify=true
      home=$(mktemp -d "$work/XXXX")
      # A subshell in a condition would ignore set -e.
      (
        cd "$home"
        export HOME=$home TMPDIR=$home REGISTRY_AUTH_FILE=$home/auth.json SSL_CERT_FILE=$work/cert.pem CURL_CA_BUNDLE=$work/cert.pem
        "fetch_$client"
      ) >client.log 2>&1 &
      if wait $!; then result=ok; else result=FAILED failed=1; tail -n 20 client.log; fi
      echo "$client, $access, $server: $result"
    done
  done
done
! grep -F -e "$secret" -e "$link" server.log || fail "the log contains a secret"
[ $failed = 0 ] || fail "a client failed"
echo "publish.sh: passed"
