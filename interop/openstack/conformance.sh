#!/bin/bash
# interop/openstack/conformance.sh IDENTITY_PORT [REGEX]: runs OpenStack's conformance tests of the Image API against a server.
#
# Needs Debian's packages tempest and python3-tempest. An identity service must listen on 127.0.0.1:IDENTITY_PORT, such as keystone.py.
# Tests that would have the server fetch data from other addresses are left out.
set -eu
port=$1
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

cat >"$work/tempest.conf" <<CONF
[DEFAULT]
log_file = $work/tempest.log
[oslo_concurrency]
lock_path = $work/locks
[auth]
use_dynamic_credentials = false
test_accounts_file = $work/accounts.yaml
default_credentials_domain_name = Default
[identity]
uri_v3 = http://127.0.0.1:$port/v3
auth_version = v3
region = RegionOne
[image]
# Tempest uploads random bytes under the first format, and servers check uploads against it.
disk_formats = raw
[image-feature-enabled]
import_image = true
[service_available]
glance = true
nova = false
neutron = false
cinder = false
swift = false
horizon = false
CONF
for user in demo1 demo2 admin1; do
  echo "- {username: $user, project_name: $user, password: x, user_domain_name: Default, project_domain_name: Default, roles: [$([ $user = admin1 ] && echo admin || echo member, reader)]$([ $user = admin1 ] && echo ', types: [admin]' || :)}"
done >"$work/accounts.yaml"

export TEMPEST_CONFIG=tempest.conf TEMPEST_CONFIG_DIR=$work PYTHONDONTWRITEBYTECODE=1 PATH=/usr/sbin:/usr/bin:/sbin:/bin
packages=/usr/lib/python3/dist-packages
cd "$work"
/usr/bin/python3 -W ignore -m testtools.run discover -s $packages/tempest/api/image/v2 -t $packages --list 2>/dev/null |
  grep -E "${2:-.}" | grep -vE 'web_download|glance_download' | sed 's/\[.*//' >tests
/usr/bin/python3 -W ignore -m unittest -v $(cat tests)
