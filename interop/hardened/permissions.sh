#!/bin/sh
# Changes to packaged programs. 'patch' keeps them. apt undoes them, so the guest that updates itself repeats them.
chmod u-s /usr/bin/chsh /usr/bin/mount
chown root:sudo /usr/sbin/newusers
chmod 750 /usr/sbin/newusers
chmod g-s /usr/bin/expiry
setcap cap_dac_read_search=ep /usr/bin/expiry
rm /usr/bin/chfn
