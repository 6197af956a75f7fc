package io.intarsia.interop.modify;

/**
 * Shell functions with the same names for each package manager.
 *
 * <ul>
 *   <li>{@code define NAME BUILD VERSION [requires|recommends|replaces|stream|post VALUE...]}
 *       describes a package whose file {@code /opt/NAME} contains BUILD. NAME may be {@code
 *       kernelN}, or end in {@code -foreign} for another architecture.
 *   <li>{@code build} builds all defined packages.
 *   <li>{@code setup TREE NAME.BUILD...} copies the system and installs packages in it.
 *   <li>{@code hold TREE NAME} holds or excludes a package.
 *   <li>{@code list ROOT} prints each package's name, as {@code rebase} reports it, and version.
 *   <li>{@code verify ROOT} prints files that differ from the database, and unmet dependencies.
 * </ul>
 */
enum PackageTools {
  DPKG(
      PackageSystems.DPKG,
      """
      PATH=/usr/sbin:/usr/bin:/sbin:/bin
      define() {
        tree=packages/$1.$2 name=${1%-foreign} architecture=$(dpkg --print-architecture)
        test $name = $1 || architecture=i386
        mkdir -p $tree/DEBIAN $tree/opt
        echo $2 >$tree/opt/$1
        { printf '%s\\n' "Package: $name" "Version: $3" "Architecture: $architecture" 'Maintainer: x' 'Description: x'
          case $1 in multiarch*) echo 'Multi-Arch: same' ;; esac
          case ${4-} in
            requires) echo "Depends: $5 (>= $6)" ;;
            recommends) echo "Recommends: $5" ;;
            replaces) printf '%s\\n' "Replaces: $5" "Conflicts: $5" ;;
          esac
        } >$tree/DEBIAN/control
      }
      build() {
        define dpkg CURRENT 1 # shows the native architecture
        for each in packages/*; do dpkg-deb --build -Znone $each >/dev/null; done
      }
      setup() {
        tree=$1; shift
        cp -a system $tree
        dpkg --root=$PWD/$tree --add-architecture i386
        dpkg --root=$PWD/$tree --force-unsafe-io -i $(printf 'packages/%s.deb ' dpkg.CURRENT "$@") >/dev/null
        # The image's kernels are automatic, and no package depends on them.
        test $tree = theirs || for each in $(printf '%s\\n' "$@" | grep ^kernel); do
          printf 'Package: %s\\nArchitecture: all\\nAuto-Installed: 1\\n\\n' ${each%.*}
        done >$tree/var/lib/apt/extended_states
      }
      hold() { echo $2 hold | dpkg --root=$PWD/$1 --set-selections; }
      list() {
        dpkg-query --root=$1 -Wf '${db:Status-Status} ${Package}:${Architecture} ${Version}\\n' |
          sed -n "s/:$(dpkg --print-architecture) / /; s/^installed //p"
      }
      verify() { dpkg --root=$1 -V; chroot $1 apt-get -qq -o Dir::Etc::sourcelist=/dev/null check; }
      """),
  RPM(
      PackageSystems.RPM,
      """
      # All packages with the same build and architecture are subpackages of one spec file.
      define() {
        name=${1%-foreign} version=${3#*:} spec=packages/$2.x86_64
        test $name = $1 || spec=packages/$2.i686
        case $1 in kernel*) name=kernel version=${1#kernel}-1 spec=packages/$1.x86_64 ;; esac
        mkdir -p packages
        { printf '%s\\n' "%package -n $name" "Version: ${version%-*}" 'Summary: x' "Vendor: $(test $2 = OTHER_VENDOR && echo B || echo A)"
          case $3 in *:*) echo "Epoch: ${3%:*}" ;; esac
          test $name != kernel || echo 'Provides: installonlypkg(kernel)'
          case ${4-} in
            requires) echo "Requires: $5 >= $6" ;;
            recommends) echo "Recommends: $5" ;;
            replaces) echo "Obsoletes: $5" ;;
            stream) echo "ModularityLabel: $1:$5:1:0" ;;
            post) printf '%s\\n' 'Provides: /bin/sh' "%post -n $name" "$5" ;;
          esac
          printf '%s\\n' "%description -n $name" "%files -n $name" /opt/$1
        } >>$spec.packages
        echo "echo $2 >%{buildroot}/opt/$1" >>$spec.files
        ln -s ../$spec/RPMS/${spec##*.}/$name-$version.${spec##*.}.rpm packages/$1.$2.rpm
      }
      build() {
        for each in packages/*.files; do
          spec=${each%.files}
          { printf '%s\\n' 'Name: all' 'Version: 1' 'Release: 1' 'Summary: x' 'License: none' %description %install 'mkdir -p %{buildroot}/opt'
            cat $each $spec.packages
          } >spec
          HOME=$PWD rpmbuild --quiet -bb --target ${spec##*.} -D "_topdir $PWD/$spec" -D '__os_install_post %nil' spec >/dev/null
        done
      }
      setup() {
        tree=$1; shift
        cp -a system $tree
        for each; do cp packages/$each.rpm $tree/run; done
        chroot $tree /bin/sh -ec 'PATH=/usr/bin; rpm -i /run/*.rpm; rm /run/*.rpm'
      }
      hold() { mkdir -p $1/etc/dnf; echo "$2" >>$1.held; printf '[main]\\nexclude=%s\\n' "$(xargs <$1.held)" >$1/etc/dnf/dnf.conf; }
      list() {
        chroot $1 /bin/rpm -qa --qf '%{NAME}.%{ARCH} %|EPOCH?{%{EPOCH}:}:{}|%{VERSION}-%{RELEASE}\\n' |
          sed '/^multiarch/!s/.x86_64 / /'
      }
      verify() { chroot $1 /bin/rpm -Va || true; }
      """);

  /** Builds the directory {@code system}. */
  final String system;

  final String functions;

  PackageTools(String system, String functions) {
    this.system = system;
    this.functions = functions;
  }
}
